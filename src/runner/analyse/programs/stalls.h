/*
 * stalls.h - how long the user's groups and topics stood still, by the offsets that the brokers
 * reported. Definitions: docs/reference/programs.md.
 *
 * Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_STALLS_H
#define ANALYSE_PROGRAMS_STALLS_H

#include "runner/analyse/findings/findings.h"
#include "runner/analyse/subjects/comeback.h"
#include "runner/analyse/subjects/durations.h"

enum watch_answer { WATCH_UNKNOWN, WATCH_YES, WATCH_NO };

struct lag_sample {
	int64_t at_ns, records;
};

/* One group or topic. */
struct watch_finding {
	char *name;
	bool is_group;
	/* Of a group: it had a member or committed. Of a topic: it was being written before the
	 * first fault. */
	bool is_active;
	/* Its offsets say how far it is. Not so for a group that reads without committing. */
	bool is_measured;
	/* written to the topic, or committed by the group */
	int64_t records;

	/* Times of at least WAIT_KEPT_NS in which a partition of a group had lag and no commit, or a topic got no
	 * record; also the usual ones between two commits. They may overlap. Their ends are uncertain by the interval
	 * of the queries, and by the time in which the brokers could not be asked. */
	struct outage *waits;
	size_t n_waits;
	/* the longest wait that ended before the first fault; -1: none was seen */
	int64_t usual_ns;
	/* of a group: the shortest wait that came twice in a row in one partition; -1: none */
	int64_t repeated_ns;
	/* The waits that are clearly longer than usual, joined where they overlap; by time. */
	struct outage *stalls;
	size_t n_stalls;
	/* Of those waits, the longest and the first that has not ended; NULL: none. */
	const struct outage *longest, *unended;
	/* The brokers could be asked about it when the observation ended. */
	bool is_seen_at_end;
	/* when the brokers could not be asked about it, or a group had not got a partition yet, within the measurement; by time */
	struct spans unseen;
	/* of a topic: when the script that writes it had finished, and was not yet run again */
	struct spans between_runs;
	/* when an offset last moved; NEVER: none did */
	int64_t moved_ns;
	enum comeback comeback;

	/* Of a topic: the sum of its ends at each change, less `records_before`. It never falls: what was cut off again is
	 * left out. */
	struct lag_sample *growth;
	size_t n_growth;
	/* the sum of the ends that were seen first */
	int64_t records_before;
	/* The cluster has transactions, whose ends take offsets, too. */
	bool may_have_markers;

	/* The rest is of groups. */

	/* It acknowledges records, which count as committed. */
	bool is_share_group;
	/* In the partition with the most lag, it has committed all that lies before the poison record. */
	bool has_reached_poison;
	/* It commits the offset of the last record that it has read, instead of the next one. */
	bool commits_too_low;
	/* The longest time in which a partition had records, and was not yet assigned although a member had joined. */
	struct span unassigned;
	/* The measurement until its first member; empty if that came before the first fault, or never. */
	struct span before_members;
	/* Records that were deleted from the log before it had committed them; it may have read some. */
	int64_t overtaken;
	/* Has it committed all records that were written until the producers were stopped? */
	enum watch_answer drained;
	int64_t end_lag;
	/* the greatest part of that in one partition */
	int64_t end_partition_lag;
	/* With lag at the end: a program without `role` that was stopped before; else NULL. */
	const char *stopped_program;
	/* each change of its lag */
	struct lag_sample *lags;
	size_t n_lags;
	/* of all members that it had: their client ids, and their addresses as the broker saw them */
	struct text_list clients, hosts;
	struct text_list topics;
};

/* After find_cluster(). */
void find_watches(struct findings *f);
void release_watches(struct findings *f);

/* NULL: the brokers did not report it. */
const struct watch_finding *findings_watch(const struct findings *f, const char *name,
					   bool is_group);

/* A longer wait is a stall. */
int64_t stall_threshold_ns(const struct watch_finding *w);

/* The greatest lag within `s`, including the one that it began with. */
int64_t watch_lag_within(const struct watch_finding *w, struct span s);

/* The longest part of a stall within `s`; empty: none. */
struct span watch_stall_within(const struct watch_finding *w, struct span s);
/* May a stall have been going on at that instant? */
bool watch_stalls_at(const struct watch_finding *w, int64_t at_ns);
/* The whole stall of which this is a part; empty if it had not ended by then. */
struct span watch_ended_stall(const struct watch_finding *w, struct span part,
			      int64_t by_ns);

/* The records that a topic got in all that was observed. */
int64_t topic_growth(const struct watch_finding *w);
/* The same for some phases, up to the start of the next one. -1: it was not observed at their start or end. */
int64_t topic_growth_within(const struct findings *f, const struct watch_finding *w,
			    struct span phases);

bool watch_is_unseen_within(const struct watch_finding *w, struct span s);

/* The times in which a group had no lag and all its topics were stalled, or a topic had no writer; by time. The caller frees `at`. */
struct spans watch_idle_spans(const struct findings *f, const struct watch_finding *w);

/* A group that neither committed nor had lag, and for which no record waited in an unassigned partition. */
bool watch_had_nothing_to_read(const struct watch_finding *w);

/* Were there more groups or partitions than can be watched? */
bool findings_watch_is_partial(const struct findings *f);

/* "group worker" */
struct message watch_subject(const char *name, bool is_group);
/* The same, or "share group queue". */
struct message watch_name(const struct watch_finding *w);
/* "group worker stood still for 9.20 s from +10.00 s", "... stood still for at most 1.00 s" */
struct message watch_stall_message(const struct findings *f,
				   const struct watch_finding *w, struct span s);
struct message watch_steady_message(const struct watch_finding *w, int64_t most_ns);
/* Why a group is not measured. */
struct message watch_unmeasured_message(const struct watch_finding *w);
/* After `before` it says if a partition was unassigned within `s`. */
struct message watch_unassigned_message(const struct watch_finding *w, struct span s,
					struct message before);
/* After `before` it says if a part of `s` lies before the group's first member. */
struct message watch_late_start_message(const struct watch_finding *w, struct span s,
					struct message before);
/* To `before` it adds "; it came back" or the like. */
struct message watch_ending_message(const struct watch_finding *w, struct message before);

#endif
