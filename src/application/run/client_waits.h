/*
 * client_waits.h - the conditions `clients: served` and `clients: started`, about the user's application.
 *
 * Each client that has written must be acknowledged, each one that has read must fetch, and each
 * group with a backlog must commit, after the wait began, and gets time to finish it. One that has outlasted a wait is awaited
 * again only by a longer one, so that a dead client does not cost the time limit of every phase.
 * Clients that are idle by design are not awaited.
 * Owner: the run; client_waits_release(). Threads: one. Fails: never.
 */
#ifndef RUN_CLIENT_WAITS_H
#define RUN_CLIENT_WAITS_H

#include "base/lists.h"
#include "model/run/live_traffic.h"
#include "model/run/watched.h"

/* Zeroed memory is one that has seen nothing. */
struct client_waits {
	struct awaited_client *at;
	size_t len;
	/* Clients that were silent for a while before this instant have finished their work. */
	int64_t first_fault_ns;
	/* kchaos has restarted the application, so clients repeat the work of their start. */
	bool is_restarted;
	int64_t since_ns, timeout_ns;
	/* of the last update */
	int64_t now_ns;
	/* the number of clients, groups and topics, and when it last changed */
	size_t n_known;
	int64_t news_ns;
	/* Groups whose commits are not awaited: those of ignored services, and of Kafka Streams. */
	struct text_list unawaited_groups;
	/* Services and programs that have exited, and "" if all programs have. Set by the run. */
	struct text_list ended;
};

/* `w` may be NULL. Call it now and then, so that the order in which clients appear is known. */
void client_waits_update(struct client_waits *c, const struct live_traffic *t,
			 const struct watched *w, int64_t now_ns);
/* After an update. `timeout_ns`: the time limit of the phase. */
void client_waits_begin(struct client_waits *c, int64_t now_ns, int64_t timeout_ns);
/* Appends those that are missing to `seen`. */
bool client_waits_hold(const struct client_waits *c, struct strbuf *seen);
/* The same for the start. `needs_reader`: ids are followed beyond Kafka. */
bool client_waits_started(const struct client_waits *c, const struct watched *w,
			  bool needs_reader, int64_t now_ns, struct strbuf *seen);
void client_waits_skip_groups(struct client_waits *c, const struct live_client *l);
/* The time limit was reached. */
void client_waits_give_up(struct client_waits *c);
void client_waits_release(struct client_waits *c);

#endif
