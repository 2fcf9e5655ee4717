/*
 * offset_changes.h - turns the brokers' answers about the user's groups and topics into events: only changes are
 * reported, and the times in which no answer came. Private to observe/.
 *
 * A partition that no running broker leads cannot change, so it counts as observed. An offset that has moved when the
 * partition is back may have moved just before it went: its event has `up` set.
 *
 * Owner: the caller; offset_changes_free(). Threads: one at a time. Fails: never.
 */
#ifndef OBSERVE_OFFSET_CHANGES_H
#define OBSERVE_OFFSET_CHANGES_H

#include "kafka/protocol/api_group_state.h"
#include "model/plan/plan.h"
#include "model/run/view.h"
#include "runner/observe/probe.h"

/* Without an answer for so long, a group or topic is not observed. */
#define OFFSETS_BLIND_NS (1500 * NS_PER_MS)

/* When a request was sent, and when its response came. */
struct query_time {
	int64_t asked_ns, answered_ns;
};

enum group_kind { GROUP_OF_CONSUMERS, GROUP_OF_STREAMS, GROUP_OF_SHARES };

struct offset_changes;

struct offset_changes *offset_changes_new(const struct plan *plan, probe_fn *publish,
					  void *arg);
void offset_changes_free(struct offset_changes *c);

/* Follows the group from now on, if the plan watches it. */
void offset_changes_add_group(struct offset_changes *c, const char *name,
			      enum group_kind kind, int64_t now_ns);
/* Of a group that is followed. */
enum group_kind offset_changes_group_kind(const struct offset_changes *c,
					  const char *name);

/* What to ask a broker: the partitions that it leads, and the groups that it coordinates. The caller frees the array,
 * whose names are borrowed from `view`. */
struct offset_query *offset_changes_partitions(struct offset_changes *c,
					       const struct view *view, int32_t broker,
					       int64_t now_ns, size_t *out_len);
void offset_changes_groups(const struct offset_changes *c, const struct view *view,
			   int32_t broker, struct text_list *out);

void offset_changes_ends(struct offset_changes *c, const struct offset_view *ends,
			 struct query_time at);
void offset_changes_commits(struct offset_changes *c, const char *group,
			    const struct group_offsets *commits, struct query_time at);
/* The first is called before each request whose answer the second gets. */
void offset_changes_ask_shares(struct offset_changes *c, const char *group);
void offset_changes_shares(struct offset_changes *c, const char *group,
			   const struct share_offsets *shares, struct query_time at);
void offset_changes_members(struct offset_changes *c, const char *group,
			    int32_t coordinator, const struct group_description *d,
			    int64_t now_ns);

/* Reports what is observed and what is not. To be called several times a second. */
void offset_changes_review(struct offset_changes *c, const struct view *view,
			   int64_t now_ns);

#endif
