/*
 * id_lookup.h - what arrivals.c and id_*.c share.
 */
#ifndef APPLICATION_ANALYSE_IDS_ID_LOOKUP_H
#define APPLICATION_ANALYSE_IDS_ID_LOOKUP_H

#include "application/analyse/clients/rules.h"
#include "application/analyse/steps.h"
#include "runner/analyse/common/records.h"
#include "runner/analyse/subjects/durations.h"

/* See ARRIVED_KEY. Key 0: no other id has its key. */
struct recorded_rank {
	uint32_t key, rank;
};

/* One workload while it is judged. */
struct id_lookup {
	const struct findings *f;
	const struct workload_plan *plan;
	const struct records *requests;
	struct arrival_finding *out;
	struct damaged_list *damaged;
	/* by sequence number, then by stage */
	uint32_t (*counts)[STAGES_MAX];
	/* likewise; NULL: no key recurs */
	struct recorded_rank (*ranks)[STAGES_MAX];
	/* EVENT_ARRIVAL of each stage; NULL: it has none */
	const struct event *events[STAGES_MAX];
	/* It was read completely: at the end, or else before a poison record. */
	bool is_read[STAGES_MAX];
	/* When the first request that is there was sent; INT64_MAX: none is. */
	int64_t first_sent_ns[STAGES_MAX];
	/* The same for the last one; INT64_MIN: none is. */
	int64_t last_sent_ns[STAGES_MAX];
	/* Of topics: see topic_recreated_ns(); and whether compaction has left offsets without a record. */
	int64_t recreated_ns[STAGES_MAX];
	bool is_compacted[STAGES_MAX];
	/* A table lacks the ids that were sent before this, and may be an outbox that deletes them late; else 0. */
	int64_t purged_ns[STAGES_MAX];
	/* A log lacks at most one id for each end of its reader, which may print a line after its commit. */
	bool may_print_late[STAGES_MAX];
	/* All early ids have more copies than the last ones: they were processed again, or a further copy comes late. */
	bool may_be_replayed[STAGES_MAX];
	/* The copies at a last stage that have been put down to the retries of writers behind a reader. */
	uint64_t retried_copies[STAGES_MAX];
	/* The copies that each stage has of the requests up to the one that is being judged. */
	int64_t passed[STAGES_MAX];
	/* The row and the stage of the first accepted id with FATE_EXCUSED; NULL: there is none. */
	const struct missing_id_rule *excuse;
	size_t excused_stage;
	/* see poison_horizon_ns() */
	int64_t horizon_ns;
	/* An id behind the poison record is older than another fault, which may have lost it. */
	bool has_old_backlog;
	bool is_drained;
	/* by sequence number: the topics beside the path that have it, as bits; whether a group has not committed it */
	uint64_t *beside;
	bool *is_uncommitted;
	/* by sequence number: the tables whose row marks it as failed, as bits */
	unsigned *marked_failed;
	/* The tables that do so for undisturbed requests, too. */
	unsigned usually_failed;
	const struct event *beside_events[TOPICS_BESIDE_MAX];
	/* One that could not be read, or NULL. */
	const struct event *unread_beside;
	/* Those that get dead letters, and those that may, as bits. */
	uint64_t dead_letters, unproven_letters;
	/* One of the latter that has an id which is missing; or NULL. */
	const char *unproven_topic;
	/* Several readers lack an id, and fewer have set it aside. */
	bool has_unclear_letters;
};

/* Of an id at a stage. The last one that applies to a stage is that of the id. */
enum id_fate {
	FATE_ARRIVED,
	FATE_SET_ASIDE,
	FATE_UNLOGGED,
	FATE_UNKNOWN,
	FATE_BEFORE_START,
	FATE_BEHIND_POISON,
	FATE_MAYBE_SET_ASIDE,
	FATE_IN_UNPROVEN_TOPIC,
	FATE_EXCUSED,
	FATE_ON_ITS_WAY,
	FATE_LOST
};

/* id_usual.c: finds what is usual, by the requests before the first fault. */
void lookup_find_usual(struct id_lookup *t);
/* Was the request accepted so long before the first fault that its id has arrived by then? */
bool request_is_undisturbed(const struct id_lookup *t, const struct scheduled_record *r);
/* Occurrences of an id beyond those that belong at the stage; negative: too few. */
int64_t lookup_excess(const struct id_lookup *t, size_t stage, uint32_t seq);
/* `origin`: a service or a program. */
bool exit_is_of(const struct findings *f, const struct exit_finding *x,
		const char *origin);

struct missing_id_case;
struct missing_id_rule {
	struct judge_rule rule;
	bool (*holds)(const struct missing_id_case *x);
	enum id_fate fate;
	/* With FATE_EXCUSED: the doubt about the stage. id_doubts.c has those of the other fates. */
	enum code code;
	enum msg_id message;
};

/* id_missing.c: the row that decides about an id which the stage lacks. */
const struct missing_id_rule *lookup_missing(const struct id_lookup *t,
					     const struct scheduled_record *r,
					     size_t stage);
/* The stage had ids before the first fault, and now has none that is as old as this one, or as that fault. */
bool request_was_wiped(const struct id_lookup *t, const struct scheduled_record *r,
		       size_t stage);
/* See `purged_ns`. */
bool request_may_be_purged(const struct id_lookup *t, const struct scheduled_record *r,
			   size_t stage);
/* Did a fault other than a poison record come after the request? */
bool request_precedes_fault(const struct findings *f, const struct scheduled_record *r);

/* id_dead_letters.c. First which places have dead letters; then whether they have this id. FATE_LOST: they do not. */
void lookup_find_dead_letters(struct id_lookup *t);
enum id_fate lookup_dead_letter(const struct id_lookup *t, uint32_t seq, size_t stage);
void lookup_find_letter_shares(struct id_lookup *t);
/* Notes the places of an id with such a fate. */
void lookup_note_letters(struct id_lookup *t, uint32_t seq, enum id_fate fate);

/* id_faults.c: adds the id to the group of its stage and fault. */
void lookup_add_damage(struct id_lookup *t, const struct scheduled_record *r,
		       enum damage_kind kind, size_t stage, uint64_t count);

/* After all requests: an unbroken row of lost ids that goes on into a fault was waiting for it, as in a backlog. */
void lookup_join_groups(struct id_lookup *t);

/* id_fates.c: counts one request, after lookup_find_usual(). */
void lookup_request(struct id_lookup *t, const struct scheduled_record *r);
/* id_duplicates.c. Of several last stages, the one with the most copies counts. */
void lookup_duplicates(struct id_lookup *t, const struct scheduled_record *r);
/* id_dual_writes.c: for a request that was not accepted. */
void lookup_dual_write(struct id_lookup *t, const struct scheduled_record *r);

/* id_order.c: for all requests. */
void lookup_order(struct id_lookup *t);

/* id_doubts.c: after all requests, finds why more ids may be lost or duplicated than were counted. */
void lookup_doubts(struct id_lookup *t);
/* arrivals.c: the stage has nothing of the time before a restart of the application. */
bool stage_was_emptied(const struct id_lookup *t, size_t stage);

#endif
