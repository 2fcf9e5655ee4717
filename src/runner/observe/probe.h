/*
 * probe.h - queries one listener of one node (as broker or as controller) over one connection, at a fixed
 * interval, and emits an event for every change. The requests are in probe_broker.c and probe_controller.c.
 *
 * The caller waits for the connection, as in kafka/client/conn.h:
 *
 *     probe_init(p, ...);
 *     for (;;) {
 *         poll on probe_want() of each, until the nearest probe_deadline();
 *         probe_run(p, revents, now);
 *     }
 *
 * Owner: the caller's storage, probe_init() to probe_release(). Threads: one at a time.
 * Fails: never; a node that does not respond is an event (REACH).
 */
#ifndef OBSERVE_PROBE_H
#define OBSERVE_PROBE_H

#include "kafka/client/conn.h"
#include "model/cluster/topology.h"
#include "model/run/event.h"

#include <stdatomic.h>

/* Called with every change. Data that the event points to is borrowed for the call. */
typedef void probe_fn(void *arg, const struct event *ev);

struct probe_timing {
	int64_t every_ns;            /* interval between two rounds of requests */
	int64_t registered_every_ns; /* interval for the list of registered brokers */
	int64_t timeout_ns;          /* for each response */
	int64_t retry_ns;            /* between two attempts to connect; 0: the default */
};

enum reach { REACH_UNREPORTED, REACH_UP, REACH_DOWN };

struct probe_ops;

struct probe {
	int32_t node;
	/* It asks a broker about the quorum, see quorum_relay.h. */
	bool is_relay;
	enum side side;
	struct probe_timing pace;
	probe_fn *publish;
	void *arg;
	/* A round of requests has ended, or the node was reported as down. For any thread. */
	atomic_bool has_asked;
	/* When the last round began that has ended, or the last attempt that has failed. */
	int64_t asked_ns;

	/* Private to probe.c. */
	const struct topology *topology;
	struct kconn conn;
	const struct probe_ops *ops;
	void *reported;   /* the last reported state, so that only changes are reported */
	size_t ask;       /* the current request, an index in ops->probe_requests */
	int version;      /* version of the current request */
	int64_t due_ns;   /* of the next round */
	int64_t round_ns; /* the start of the current round */
	int64_t opened_ns;        /* of the current connection */
	int64_t retry_ns;         /* not connected: when to try again */
	enum reach reach;         /* as last reported */
	enum kconn_reason reason; /* REACH_DOWN: its reason, as last reported */
};

/* The caller sets the members above the private ones first. The first round is due at
 * `first_ns`. Use a different one for each probe, so that the requests are spread over time. */
void probe_init(struct probe *p, const struct topology *t, const struct node *n);
void probe_first(struct probe *p, int64_t first_ns);
void probe_release(struct probe *p);

int probe_want(const struct probe *p, short *events); /* as kconn_want() */
int64_t probe_deadline(const struct probe *p);
void probe_run(struct probe *p, short revents, int64_t now_ns);

/* Reports the whole state again with the next responses. */
void probe_forget(struct probe *p);

/* ---- private to probe.c, probe_broker.c and probe_controller.c ---- */

enum probe_reply {
	PROBE_REPLY_UNREADABLE = -1,
	PROBE_REPLY_DONE = 0,
	PROBE_REPLY_NEXT_PAGE, /* the same request again, for the next page */
};

struct probe_request {
	enum kapi api;
	int min_version, max_version; /* not sent to a node that supports none of them */
	bool (*wanted)(const struct probe *p, int64_t now_ns); /* NULL: in every round */
	void (*request)(const struct probe *p, int version, struct strbuf *body);
	enum probe_reply (*reply)(struct probe *p, struct wire_reader *r, int64_t now_ns,
				  struct err *e);
};

struct probe_ops {
	const struct probe_request *probe_requests;
	size_t n_probe_requests;
	void *(*new_state)(void);
	void (*free_state)(void *reported);
	void (*forget)(void *reported); /* as if nothing had been reported yet */
};

extern const struct probe_ops broker_probe_ops;
extern const struct probe_ops controller_probe_ops, relay_probe_ops;

/* Shortest interval for reporting a changing offset; a change of state is reported at once. */
#define OFFSET_REPORT_NS (250 * NS_PER_MS)

#endif
