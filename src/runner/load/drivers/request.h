/*
 * request.h - sends one request of each kind and waits for its response. Private to load/.
 *
 *     request_client_open(&a, control, plan, place);
 *     request_run(&a, partition, until, &out);      any number of times
 *     request_client_close(&a);
 *
 * Outcomes: acked, there was a response; rejected, the response was an error, or the request was not sent;
 * unknown, no response. A response that arrived in time counts, whatever happens to the next request.
 *
 *   metadata    Metadata request to one broker about the topic. offset: the sum of the leader epochs of its
 *               partitions; -1 for each that is missing
 *   describe    DescribeQuorum through one broker, which forwards it to the active controller, and delays
 *               it while there is none. offset: the epoch of the quorum
 *   admin       IncrementalAlterConfigs for a topic of its own, through any broker that can be
 *               reached. After a failure, the next request starts with another broker. offset: -1
 *   group       FindCoordinator through any broker that can be reached. Then, at the coordinator, JoinGroup,
 *               SyncGroup, OffsetCommit and OffsetFetch for a group of its own, which it then leaves. The
 *               response must contain the committed offset. offset: this one
 *   new client  a new librdkafka consumer that reads the first record of one partition.
 *               offset: that of the record
 *   http        a request to an application. offset: the status of the response, which is also the error if
 *               it is not the expected one or lacks the expected text
 *   command     a command of the user on this machine. offset: its exit code; the error of a failure is
 *               ERROR_EXIT_CODES + exit code
 *   record      a record into a topic of the application, with acks=all and idempotence. offset: that of the record
 *
 * Owner and thread: one prober. Fails: never; errors are part of the result. A request ends at most
 * LOAD_GLANCE_MS after the load gives up, or a second if it asks Docker for an address.
 */
#ifndef LOAD_DRIVERS_REQUEST_H
#define LOAD_DRIVERS_REQUEST_H

#include "kafka/client/call.h"
#include "model/plan/assigned_ids.h"
#include "model/plan/request_id.h"
#include "model/run/ledger.h"
#include "runner/load/control.h"

struct request_result {
	enum outcome outcome;
	int error;       /* Kafka's or librdkafka's code, or see above; 0: none */
	int64_t offset;  /* a value from the response, see above; -1: none */
	int64_t done_ns; /* when the outcome was known */
};

struct request_client {
	struct control *control;
	const struct workload_plan *plan;
	/* to the brokers that get requests; none: the request uses librdkafka */
	struct kconn *conns;
	size_t n_conns;
	size_t at;     /* index of the broker to try first */
	char *own;     /* admin: its topic; group: its name */
	int64_t count; /* admin: number of acknowledged changes; group: of commits */
	struct {
		bool may_have_topic, has_topic;
		bool is_in_doubt; /* the last change failed, and may still be made */
		bool is_denied;   /* it may not change settings */
	} admin;
	/* http, command: the ids of its workload, and the number of the next request */
	struct id_series ids;
	uint32_t seq;
	/* http: what the last response had for `id_from`, or nothing */
	char assigned_id[ASSIGNED_ID_MAX + 1];
	bool is_final;                   /* it does not end early any more */
	struct request_http *http;       /* NULL: another kind */
	struct request_command *command; /* NULL: another kind */
	struct request_record *record;   /* NULL: another kind */
	/* command with `stdin`: that of its workload */
	struct request_pipe *pipe;
	/* http, command, in the warm-up: of the last response or output that was not the expected one */
	struct strbuf refusal;
	/* http: a request only connects, and fails. The first one that finds the port open clears this. */
	bool awaits_port;
	/* group: the member that has not left, or NULL; and its coordinator */
	char *member;
	int32_t coordinator;
	/* group: a member does not leave, so that the next one does not join an empty group */
	bool member_stays;
};

/* `place`: index in the topology of the broker that gets the requests; REQUEST_ANY_BROKER: any that can be
 * reached. */
enum { REQUEST_ANY_BROKER = -1 };
void request_client_open(struct request_client *a, struct control *control,
			 const struct workload_plan *plan, int place);
/* Also removes a topic or member that may be left, in at most REQUEST_CLEAN_UP_NS. */
#define REQUEST_CLEAN_UP_NS (1 * NS_PER_S)
void request_client_close(struct request_client *a);

/* `partition`: new client only. */
void request_run(struct request_client *a, int32_t partition, int64_t until_ns,
		 struct request_result *out);

/* ---- request_wire.c ---- */

/* Waits until the connection is established, until `until_ns`. False: `out` has the error. */
bool request_connect(struct request_client *a, struct kconn *c, int64_t until_ns,
		     struct request_result *out);

/* Sends a request on an established connection and waits for the response. Releases `body`. `r` is set after the
 * header of the response. */
bool request_exchange(struct request_client *a, struct kconn *c, enum kapi api,
		      struct strbuf *body, int64_t until_ns, struct wire_reader *r,
		      struct request_result *out);

/* Connects to the first broker that can be reached, beginning with a->at. NULL: none. */
struct kconn *request_connect_any(struct request_client *a, int64_t until_ns,
				  struct request_result *out);
/* The connection to that broker; NULL: its address is unknown. */
struct kconn *request_conn_to(const struct request_client *a, int32_t id);
/* The next request starts with another broker. */
void request_next_broker(struct request_client *a);

/* The response was invalid: it counts as none, and the connection is closed. */
void request_fail_unreadable(struct kconn *c, struct request_result *out);

/* Sets the result of a response with this error; 0: none. */
void request_set_answered(struct request_result *out, int error, int64_t offset);

bool request_must_end(const struct request_client *a);

/* ---- request_admin.c, request_new_client.c, request_group.c ---- */

void request_admin(struct request_client *a, int64_t until_ns,
		   struct request_result *out);
void request_admin_clean_up(struct request_client *a);
void request_group(struct request_client *a, int64_t until_ns,
		   struct request_result *out);
void request_group_leave(struct request_client *a);
void request_new_client(struct request_client *a, int32_t partition, int64_t until_ns,
			struct request_result *out);

/* ---- request_http.c, request_command.c, request_record.c ---- */

/* With the values of the set-up, and the id of the next request. Caller frees. NULL for NULL. */
char *request_fill(const struct request_client *a, const char *text);
/* Those of the plan, with the id of the next request. Caller releases. */
struct pair_list request_headers(const struct request_client *a);

void request_http_open(struct request_client *a);
void request_http_close(struct request_client *a);
void request_http(struct request_client *a, int64_t until_ns, struct request_result *out);

/* Is the URL's host a service that runs, or a name that this machine knows? */
int request_http_check(const struct topology *t, const struct workload_plan *w,
		       struct err *e);

void request_command_open(struct request_client *a);
void request_command_close(struct request_client *a);
void request_command(struct request_client *a, int64_t until_ns,
		     struct request_result *out);

/* request_pipe.c: the one process of a command with `stdin`. `shared`: that of another client of the workload, or NULL.
 * The first request starts the process, and it ends with the last client. */
int request_pipe_open(struct request_client *a, struct request_pipe *shared,
		      struct err *e);
void request_pipe_close(struct request_client *a);
void request_pipe(struct request_client *a, int64_t until_ns, struct request_result *out);
/* Sets a->refusal to the last message of a command's output. */
void request_keep_output(struct request_client *a, const char *output);

void request_record_close(struct request_client *a);
void request_record(struct request_client *a, int64_t until_ns,
		    struct request_result *out);

/* `text` NULL: none is needed. The content may have zeros. */
bool request_has_text(const struct strbuf *content, const char *text);

#endif
