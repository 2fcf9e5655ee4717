/*
 * subject.h - one account of a run: who was not served, and what became of whose records.
 *
 * A subject is a view of the findings. Ledgers, ids, the capture and the offsets of groups each fill what they know.
 * Expectations, advice and reports get to these sources only through a subject; `make layers` checks that.
 * Pure. Owner: the findings. Threads: any. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_SUBJECT_H
#define ANALYSE_SUBJECTS_SUBJECT_H

#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/records/losses.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/arrivals.h"

/* In the order of subject_next(). */
enum subject_kind {
	SUBJECT_WORKLOAD,
	/* All clients of the application together: the capture may have missed some. */
	SUBJECT_CAPTURED,
	SUBJECT_CLIENT,
	SUBJECT_TOPIC,
	SUBJECT_GROUP,
};

/* What has counted the records of a subject. */
enum record_source { SOURCE_NONE, SOURCE_LEDGER, SOURCE_IDS, SOURCE_CAPTURE };

struct subject {
	enum subject_kind kind;
	/* Of a workload: its index in the plan. */
	size_t workload;
	/* False: a group or topic in which nothing happened. */
	bool is_active;
	/* Its outages would have been seen. */
	bool is_measured;
	/* Of a client, a group or a topic. */
	enum comeback comeback;
	/* SOURCE_NONE for a single client: its tally is a part of that of SUBJECT_CAPTURED. */
	enum record_source source;
	struct tally tally;

	/* Details that only one source has; NULL: it has none of this kind. */
	const struct reconciliation *ledger;
	const struct arrival_finding *ids;
	const struct capture_findings *capture;
	const struct application *application;
	const struct application_client *client;
	const struct watch_finding *watch;

	/* private to subject_next() */
	size_t position;
};

/* for (struct subject s = {0}; subject_next(f, &s);) */
bool subject_next(const struct findings *f, struct subject *s);
/* Only those whose records this source has counted. */
bool subject_next_of(const struct findings *f, enum record_source source,
		     struct subject *s);
/* Only clients; only groups and topics. */
bool subject_next_client(const struct findings *f, struct subject *s);
bool subject_next_watched(const struct findings *f, struct subject *s);
/* Only topics that got records, and that no workload of kchaos writes. */
bool subject_next_written(const struct findings *f, struct subject *s);

struct subject subject_of_workload(const struct findings *f, size_t workload);
struct subject subject_of_capture(const struct findings *f);
struct subject subject_of_client(const struct application_client *c);
struct subject subject_of_watch(const struct watch_finding *w);
/* kchaos' own producers as one: the one with this name, or with NULL all. SOURCE_NONE: there is none. */
struct subject subject_of_producers(const struct findings *f, const char *name);

/* Has it due times, and acknowledgements? Otherwise it has neither outages nor shares. */
bool workload_is_scheduled(const struct workload_finding *w);

/* "checkout", "group worker" */
struct message subject_name(const struct findings *f, const struct subject *s);
/* Is it the workload with this name? NULL means any subject. */
bool subject_is_named(const struct findings *f, const struct subject *s,
		      const char *name);

/* Why more may have happened than was seen. */
struct doubt {
	/* CODE_NONE: there is no doubt. CODE_NO_DEMAND: there was nothing to count. */
	enum code code;
	struct message text;
};

/* ---- outages (subject_outages.c) ---- */

/* Of a workload those of each partition, of a client its pauses, of a group or topic its stalls. NULL: there are fewer. */
const struct outage *subject_outage_at(const struct findings *f, const struct subject *s,
				       size_t i);

struct subject_outage {
	/* 0: none. Of a client, group or topic it is the certain part. */
	int64_t ns, bar_ns;
	int64_t from_ns;
	/* It has not ended. */
	bool is_open;
	/* Of a workload: its partition and its reasons; else NULL. */
	const struct window *window;
	/* A part of the time was not observed, so there may have been a longer one. */
	bool is_partly_seen;
	/* Only of subject_wait_within() and subject_longest_outage(): the most that any wait can have lasted. */
	int64_t possible_ns;
};

static inline struct span subject_outage_span(const struct subject_outage *o)
{
	return (struct span){o->from_ns, o->from_ns + o->ns};
}

/* Its longest one; time outside `within` does not count. */
struct subject_outage subject_outage_within(const struct findings *f,
					    const struct subject *s, struct span within);

/* The same for a group or topic, but also if it is no longer than its usual wait between two commits. */
struct subject_outage subject_wait_within(const struct subject *s, struct span within);
#define ALL_TIME ((struct span){INT64_MIN, NOT_ENDED})
/* Its longest one in the run, and the first one that has not ended. */
struct subject_outage subject_longest_outage(const struct findings *f,
					     const struct subject *s);
struct subject_outage subject_unended_outage(const struct findings *f,
					     const struct subject *s);

/* The longest one of any subject in the run, and in *out that subject. */
struct subject_outage findings_longest_outage(const struct findings *f,
					      struct subject *out);

/* Were all topics of the user watched, and none was written? */
bool findings_lack_traffic(const struct findings *f);
/* Where a program has tried to connect, if it has ended without ever reaching the cluster; else NULL. Caller frees. */
char *exit_foreign_addresses(const struct findings *f, const struct exit_finding *x);

/* The problem that kept a client away; NULL: none. */
const struct client_problem *subject_absence(const struct subject *s);
/* Why a client may be gone although none is known to be. */
struct doubt findings_comeback_doubt(const struct findings *f);

/* ---- records (total.c) ---- */

/* Lost or duplicated ones. Duplicates on the way to the last stage of ids do not count, nor do allowed redeliveries. */
uint64_t subject_damaged(const struct findings *f, const struct subject *s,
			 enum damage_kind kind);
/* Of the lost ones: those that clients have sent with acks=0. */
uint64_t subject_lost_unacknowledged(const struct subject *s);
struct doubt subject_doubt(const struct findings *f, const struct subject *s,
			   enum damage_kind kind);
/* The same without its text. */
enum code subject_doubt_code(const struct findings *f, const struct subject *s,
			     enum damage_kind kind);

/* The losses of one of kchaos' producers by their cause; with `s` NULL of all. `after` NULL: the first. NULL: no more. */
const struct loss *subject_next_loss(const struct findings *f, const struct subject *s,
				     const struct loss *after);

/* Of the workload with this name, or with NULL of the run. A record counts once, however many sources saw it. */
uint64_t findings_total(const struct findings *f, enum damage_kind kind,
			const char *workload);
/* Of the run. That one subject had nothing to count is no doubt, if another one had. */
struct doubt findings_total_doubt(const struct findings *f, enum damage_kind kind);

/* Only TLS limits the capture, and ids are followed. Then such clients are a boundary of the verdict, and no doubt. */
bool findings_leave_tls_to_ids(const struct findings *f);

/* Were records counted: by this source; of any subject; of one that is no producer of kchaos? */
bool findings_have_source(const struct findings *f, enum record_source source);
bool findings_have_records(const struct findings *f);
bool findings_have_users_records(const struct findings *f);

/*
 * Whose records a count is about: every statement about losses or duplicates has this, or the name of a subject.
 * "kchaos' clients", "the application", or both; for "records of ...", so the Russian is a genitive.
 * `sources`: SOURCE_BIT()s, of which those count that the run has. `workload`: the count is of this one alone; or NULL.
 */
#define SOURCE_BIT(source) (1U << (unsigned)(source))
#define ALL_SOURCES        (~0U)
struct message records_owner(const struct findings *f, unsigned sources,
			     const char *workload);
/* Those that have counted such damage. */
unsigned findings_damaged_sources(const struct findings *f, enum damage_kind kind);

/* The duplicates of a client in topics beyond which ids are followed; with at-least-once delivery, all of an idempotent one. */
uint64_t client_allowed_duplicates(const struct findings *f,
				   const struct captured_client *c);

#endif
