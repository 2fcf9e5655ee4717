/*
 * client.h - one running client of a workload, and the interface of its driver. Private to load/.
 *
 * A driver is a `struct client_ops` in drivers/, and a row in model/plan/client_kind.h. The core gives
 * each client a thread, a stream for its rows and counters. It starts and ends the clients in
 * order, passes on what actions ask for, and writes the events. The calls are:
 *
 *     check, count                    main thread, once for the workload
 *     open                            main thread, or that of an action which adds a member
 *     warm_up                         the client's thread from here on
 *     poll, and between two polls     until poll returns false, or client_must_end()
 *         change
 *     finish
 *     release                         main thread, after the client's thread has ended
 *
 * A driver reports records through sent_records.h and received_records.h, whether it handles them
 * itself or another process does. No call through this interface is made for a record sent.
 *
 * Each change is an event: "killed; 3 records in flight", "stopped; had payments/0,1", "paused;
 * has ...", "resumed", "started again". An ended consumer has no partitions ("revoked ...").
 * A consumer's speed: "slowed; 50 ms for each record", "no longer slowed".
 *
 * Owner: struct load. Threads: see above; the atomics may be read by any. Fails: client_init() and
 * client_start().
 */
#ifndef LOAD_CLIENT_H
#define LOAD_CLIENT_H

#include "base/strbuf.h"
#include "model/plan/client_kind.h"
#include "model/run/program_status.h"
#include "runner/load/client_switch.h"
#include "runner/load/control.h"
#include "runner/load/timetable.h"

/* A client that is stopped may take this long to end in order. */
#define CLIENT_STOP_NS (10 * NS_PER_S)

/* What a change has done. The driver corrects what differs from the preset values. */
struct client_effect {
	/* the wanted state; CLIENT_KILLED if a client that was to stop had to be killed */
	enum client_state state;
	/* FACT_NONE: it follows from the state */
	enum fact_id fact;
	/* when the state was reached; preset to the beginning of the change */
	int64_t at_ns;
	/* the time of the event; NEVER: the end of the change */
	int64_t event_ns;
	/* of a consumer: its partitions, "payments/0,1"; else a remark, or nothing */
	struct strbuf text;
};

struct client;

/* Only `open`, `poll` and `release` are required. */
struct client_ops {
	/* Would `open` accept the workload's settings? Makes no connection. */
	int (*check)(const struct workload_plan *w, struct err *e);
	/* The clients of librdkafka that it uses (enum client_purpose), for their known defects. */
	unsigned (*librdkafka_clients)(const struct workload_plan *w);
	/* The number of clients at the start. Default: `members` of a consuming workload, else
	 * 1. */
	int (*count)(const struct control *control, const struct workload_plan *w);

	/* Sets c->data and c->cold, and starts the library's client or the process; with
	 * client_awaits_start(), `change` does that. */
	int (*open)(struct client *c, struct err *e);
	/* Works on c->cold, and returns when control_warmup_is_over(). No change is made
	 * meanwhile. */
	void (*warm_up)(struct client *c);
	/* Does what is due, and waits for news for about LOAD_GLANCE_MS. It is also called while
	 * the client is paused or ended. False: the client has nothing more to do. */
	bool (*poll)(struct client *c);
	/* Brings the client from client_state_of() to effect->state. -1: it stays as it was.
	 * Required unless the kind refuses changes. */
	int (*change)(struct client *c, struct client_effect *effect, struct err *e);
	/* Writes the remaining rows. Returns the number of records or requests that were given
	 * up. */
	int64_t (*finish)(struct client *c);
	/* Frees c->data and leaves no process behind; also after `open` has failed. */
	void (*release)(struct client *c);
};

#define DRIVER_DECLARATION(id, ...) extern const struct client_ops id##_ops;
CLIENT_KINDS(DRIVER_DECLARATION)
#undef DRIVER_DECLARATION

struct driver {
	const struct client_kind *kind;
	const struct client_ops *ops;
};

/* A `slow-client` that lasts. */
struct slowing {
	/* or ALL_MEMBERS, also those that join later */
	int member;
	int64_t each_record_ns;
};
enum { SLOWINGS_MAX = 128 };

/* What the clients of a workload share. */
struct client_team {
	struct driver driver;
	/* index of the workload in the plan (programs follow the others), and of its topic */
	size_t workload, topic;
	/* consumers: for each partition, the offset after the last record that any has received */
	struct marks received;
	/* consumers; under the lock of clients.c */
	struct slowing slowings[SLOWINGS_MAX];
	size_t n_slowings;
	/* requests: the next sequence number */
	atomic_uint_fast32_t next_seq;
	/* requests: one was served */
	atomic_bool is_answered;
	/* requests: see load_set_interval(); the second is written last, and is 0 before the first change */
	atomic_int_fast64_t every_ns, every_since_ns;
	/* requests: what the first client has opened for all; main thread */
	struct request_pipe *pipe;
};

struct burst_request {
	struct schedule schedule;
	int64_t until_ns;
};

struct client {
	struct control *control;
	const struct workload_plan *plan;
	struct client_team *team;
	int member;
	/* "load/NAME-MEMBER.produced", ".consumed" or ".asked"; of a program "logs/NAME.program.log" */
	struct stream *rows;
	struct live_counters *counters;
	/* the driver's own */
	void *data;

	/* number of partitions or other targets that have not answered yet */
	atomic_int cold;
	/* consumers: number of partitions that it reads now */
	atomic_int assigned;
	/* consumers: the time that it must take for each record now */
	atomic_int_fast64_t each_record_ns;
	/* It has ended by itself, or had a fatal error. This ends the warm-up. */
	atomic_bool has_died;
	/* programs: the session of its processes; 0: it does not run */
	atomic_int session;
	/* programs: its first line about a bootstrap server that it has not reached; NULL: none */
	_Atomic(char *) bootstrap_failure;
	/* programs: its exit code and last error; only load/drivers/program.c writes it, with `status_lock` */
	struct program_status status;
	pthread_mutex_t status_lock;
	/* programs, requests: why it has died; written before `has_died` is set */
	struct err end;
	/* consumers: number of records that are not of this run */
	int64_t foreign;

	/* The rest is the core's. */
	struct client_switch client_switch;
	/* `started: false`: it counts as stopped, and has never run */
	atomic_bool awaits_start;
	pthread_t thread;
	/* `finish` has returned `given_up` */
	atomic_bool is_done;
	atomic_int_fast64_t given_up;
	/* bursts that the driver has not taken yet, under `lock` */
	pthread_mutex_t lock;
	struct burst_request *bursts;
	size_t n_bursts;
	atomic_bool has_bursts;
};

/* ---- for the core ---- */

/* A client without a driver and a thread. client_release() also after a failure. */
int client_init(struct client *c, struct control *control, struct client_team *team,
		int member, struct err *e);
void client_release(struct client *c);

/* Opens a client, and starts its thread. NULL on failure. */
struct client *client_start(struct control *control, struct client_team *team, int member,
			    struct err *e);
/* Waits until the thread has ended (control->quit, or everything done), and frees. */
void client_join(struct client *c);

/* Sets c->each_record_ns to the longest of the workload's own time and its slowings. */
void client_follow_slowings(struct client *c);

/* Adds the records of `schedule` until `until_ns`. Any thread. */
void client_add_burst(struct client *c, const struct schedule *schedule,
		      int64_t until_ns);

/* ---- for drivers ---- */

static inline enum client_state client_state_of(const struct client *c)
{
	return client_switch_state(&c->client_switch);
}

static inline bool client_awaits_start(const struct client *c)
{
	return atomic_load(&c->awaits_start);
}

/* Consumers and programs go on after the others have given up. */
static inline bool client_must_end(const struct client *c)
{
	return c->plan->kind == WORKLOAD_CONSUME || c->plan->kind == WORKLOAD_PROGRAM
		       ? atomic_load(&c->control->quit)
		       : control_must_give_up(c->control);
}

/* Writes a WORKLOAD event of this client. */
#define client_event(c, ...) \
	control_event((c)->control, (c)->plan->name, (c)->member, __VA_ARGS__)

/* Writes an event that the analysis uses. Takes the fact. */
void client_fact(const struct client *c, struct fact fact);

/* One of the c->cold targets has answered. */
void client_note_warm(struct client *c);

/* Moves the bursts that were added to `due`. */
void client_take_bursts(struct client *c, struct timetable *due);

/* Counts the outcome of a record or request. */
static inline void client_count_outcome(struct live_counters *t, enum outcome outcome,
					int error, int64_t done_ns)
{
	switch (outcome) {
	case OUTCOME_ACKED:
		counter_increment(&t->acked);
		counter_set(&t->last_good_ns, done_ns);
		counter_set(&t->error, 0);
		return;
	case OUTCOME_REJECTED: counter_increment(&t->rejected); break;
	case OUTCOME_UNKNOWN: counter_increment(&t->unknown); break;
	}
	if (error)
		counter_set(&t->error, error);
}

#endif
