/*
 * user_data.h - what became of the topics and groups that are not kchaos' own, as a list of entries. health/ makes them
 * from metadata and offsets, and records each as an event. Rules: docs/reference/watch.md.
 *
 * Owner: user_data_release(); zeroed is empty. Threads: one at a time. Fails: never.
 */
#ifndef MODEL_RUN_USER_DATA_H
#define MODEL_RUN_USER_DATA_H

#include "model/plan/anomaly.h"
#include "model/run/event.h"

enum entry_weight {
	ENTRY_DAMAGE,
	/* It may be damage, so the run cannot pass. */
	ENTRY_DOUBT,
	ENTRY_WARNING,
	ENTRY_NOTE,
	ENTRY_UNCHECKED,
	/* a number of topics or groups */
	ENTRY_TOTAL,
};

/* Worst first. The comments name what an entry has besides its topic. */
/* clang-format off */
#define ENTRY_KINDS(X) \
	X(TRUNCATED, "truncated", DAMAGE, LOST) /* partitions, count */ \
	X(RECREATED, "recreated", DAMAGE, LOST) /* count */ \
	X(DELETED, "deleted", DAMAGE, LOST) /* count */ \
	X(UNCOMPACTED, "uncompacted", DAMAGE, LOST) /* partitions, count, detail: the setting */ \
	X(DELETED_UNREAD, "deleted-unread", DAMAGE, SKIPPED) /* group, partitions, count */ \
	X(WILL_DELETE, "will-delete", DAMAGE, NONE) /* group, count, detail: the setting */ \
	X(OFFSETS_LOST, "offsets-lost", DAMAGE, NONE) /* group, partitions, count: its lag */ \
	X(TOPIC_STOPPED, "topic-stopped", DAMAGE, NONE) /* ns */ \
	X(TOPIC_THROTTLED, "topic-throttled", DAMAGE, NONE) /* count: per cent of its rate */ \
	X(GROUP_STOPPED, "group-stopped", DAMAGE, NONE) /* group, partitions, count: its lag, ns */ \
	X(UNCLEAN_UNSEEN, "unclean-unseen", DOUBT, NONE) /* partitions */ \
	X(IDLE_OFFSETS_GONE, "idle-offsets-gone", DOUBT, NONE) /* as OFFSETS_LOST */ \
	X(PURGED_UNSEEN, "purged-unseen", DOUBT, NONE) /* partitions, count */ \
	X(MAY_DELETE, "may-delete", WARNING, NONE) /* the same */ \
	X(PURGED, "purged", WARNING, NONE) /* count */ \
	X(MAY_SKIP, "may-skip", WARNING, NONE) /* group, partitions: the new ones, count */ \
	X(DROPS_OLD, "drops-old", WARNING, NONE) /* detail */ \
	X(WEAKENED, "weakened", WARNING, NONE) /* detail */ \
	X(UNCLEAN, "unclean", WARNING, NONE) /* partitions */ \
	X(TOPIC_QUIET, "topic-quiet", WARNING, NONE) /* as TOPIC_STOPPED, without a sign */ \
	X(TOPIC_SLOWED, "topic-slowed", WARNING, NONE) /* as TOPIC_THROTTLED, likewise */ \
	X(GROUP_QUIET, "group-quiet", WARNING, NONE) /* as GROUP_STOPPED, likewise */ \
	X(REWOUND, "rewound", WARNING, NONE) /* group, partitions, count */ \
	X(JUMPED, "jumped", WARNING, NONE) /* the same */ \
	X(SETTING, "setting", NOTE, NONE) /* detail */ \
	X(LEADERS, "leaders", NOTE, NONE) /* no topic; detail: the number of each broker */ \
	X(UNSEEN_TOPIC, "unseen-topic", UNCHECKED, NONE) \
	X(UNSEEN_GROUP, "unseen-group", UNCHECKED, NONE) /* only a group; "*": none was listed */ \
	X(UNSEEN_SETTINGS, "unseen-settings", UNCHECKED, NONE) \
	X(RARE_TOPIC, "rare-topic", UNCHECKED, NONE) \
	X(RARE_GROUP, "rare-group", UNCHECKED, NONE) /* only a group */ \
	X(IGNORED_GROUP, "ignored-group", TOTAL, NONE) /* only a group */ \
	X(OTHER_CHANGE, "other-change", TOTAL, NONE) /* nothing: an ACL, a quota or a leader has changed, or a topic is new */ \
	X(PASSWORDS, "passwords", TOTAL, NONE) /* nothing: the cluster asks for SASL */ \
	X(BUSY_TOPICS, "busy-topics", TOTAL, NONE) /* count: those that still are; ns: watched before */ \
	X(BUSY_GROUPS, "busy-groups", TOTAL, NONE) /* the same */ \
	X(GROUPS, "groups", TOTAL, NONE) /* count: those that were read at the end */ \
	X(TOPICS, "topics", TOTAL, NONE) /* the same; it is the last entry */

/* What was observed beside an entry. One makes a client's stop more than the end of a batch job. */
#define ENTRY_SIGNS(X) \
	X(NONE, "") \
	X(UNCLEAN, "unclean") /* a leader from outside the last ISR */ \
	X(EMPTY_DISKS, "empty-disks") /* Kafka came back without its metadata; only the analysis sets it */ \
	X(COMPACTED, "compacted") /* so the count is that of offsets */ \
	X(SETTING, "setting") /* detail: its change */ \
	X(ACL_REMOVED, "acl-removed") /* detail: operation and principal */ \
	X(ACL_DENIES, "acl-denies") /* the same */ \
	X(ACL_FIRST, "acl-first") /* the same; the resource had no ACL before */ \
	X(QUOTA, "quota") /* detail: its owner and value */ \
	X(MEMBERS, "members") /* the group still has some */ \
	X(LEADER, "leader") /* it stopped when a leader changed */
/* clang-format on */

enum entry_kind {
#define ENTRY_ENUM(id, name, weight, anomaly) ENTRY_##id,
	ENTRY_KINDS(ENTRY_ENUM)
#undef ENTRY_ENUM
		ENTRY_KIND_COUNT
};

enum entry_sign {
#define SIGN_ENUM(id, name) SIGN_##id,
	ENTRY_SIGNS(SIGN_ENUM)
#undef SIGN_ENUM
		SIGN_COUNT
};

struct data_entry {
	/* or NULL */
	char *topic, *group, *detail;
	struct ids partitions;
	/* of records, unless the kind says otherwise */
	int64_t count;
	int64_t ns;
	enum entry_kind kind;
	enum entry_sign sign;
};

struct user_data {
	struct data_entry *entries;
	size_t len;
};

const char *entry_kind_name(enum entry_kind kind);
const char *entry_sign_name(enum entry_sign sign);
enum entry_weight entry_kind_weight(enum entry_kind kind);
/* What an expectation counts it as. */
enum anomaly entry_kind_anomaly(enum entry_kind kind);

/* Copies `x`. */
void user_data_add(struct user_data *d, const struct data_entry *x);
/* Ignores entries of later versions. */
void user_data_apply(struct user_data *d, const struct event *ev);
/* The caller releases it. */
struct event data_entry_event(const struct data_entry *x, int64_t at_ns);
/* The first one; or NULL. */
const struct data_entry *user_data_find(const struct user_data *d, enum entry_kind kind);
void user_data_release(struct user_data *d);

#endif
