#include "runner/analyse/subjects/data_entries.h"

#include "base/mem.h"
#include "model/run/health.h"
#include "model/run/watched.h"

struct entry_sum entry_sum_of(const struct findings *f, enum entry_kind kind)
{
	struct entry_sum sum = {0};

	for (size_t i = 0; f->user_data && i < f->user_data->len; i++) {
		const struct data_entry *x = &f->user_data->entries[i];

		if (x->kind != kind)
			continue;
		if (!sum.worst || x->count > sum.worst->count)
			sum.worst = x;
		sum.len++;
		sum.count += (uint64_t)x->count;
	}
	return sum;
}

void entries_add_names(const struct findings *f, enum entry_kind kind, bool of_groups,
		       struct text_list *names)
{
	const char *last = NULL;

	for (size_t i = 0; f->user_data && i < f->user_data->len; i++) {
		const struct data_entry *x = &f->user_data->entries[i];
		const char *name = of_groups ? x->group : x->topic;

		if (x->kind != kind || !name || (last && strcmp(last, name) == 0))
			continue;
		*GROW(names->items, names->len) = watched_shown_name(name);
		last = name;
	}
}

/* ---- rules ---- */

enum entry_weight entry_weight_in(const struct findings *f, enum entry_kind kind)
{
	enum entry_weight weight = entry_kind_weight(kind);

	return weight < ENTRY_WARNING && kind != ENTRY_TRUNCATED &&
			       !plan_health(&f->run->header.plan)
		       ? ENTRY_WARNING
		       : weight;
}

static bool expect_counts_users(const struct expect_plan *x, enum anomaly anomaly)
{
	return anomaly != ANOMALY_NONE && expect_counts(x) == anomaly &&
	       !params_get(&x->params, "workload");
}

/* Does this expectation judge that kind? `healthy` takes the damage that no other one counts. */
static bool entry_is_judged_by(const struct findings *f, enum entry_kind kind,
			       const struct expect_plan *x)
{
	const struct plan *plan = &f->run->header.plan;
	bool is_counted = false;

	if (entry_weight_in(f, kind) != ENTRY_DAMAGE)
		return false;
	if (!expect_is(x, EXPECT_OF_HEALTH))
		return expect_counts_users(x, entry_kind_anomaly(kind));
	for (size_t i = 0; i < plan->n_expects; i++)
		is_counted |= expect_counts_users(&plan->expects[i],
						  entry_kind_anomaly(kind));
	return !is_counted;
}

struct entry_sum entries_judged_by(const struct findings *f, const struct expect_plan *x)
{
	struct entry_sum sum = {0};

	for (enum entry_kind kind = 0; !sum.worst && kind < ENTRY_KIND_COUNT; kind++)
		if (entry_is_judged_by(f, kind, x))
			sum = entry_sum_of(f, kind);
	return sum;
}

static bool entry_counts_as(const struct findings *f, enum entry_kind kind,
			    enum anomaly anomaly)
{
	return entry_kind_anomaly(kind) == anomaly &&
	       entry_weight_in(f, kind) == ENTRY_DAMAGE;
}

uint64_t entries_count(const struct findings *f, enum anomaly anomaly)
{
	uint64_t n = 0;

	for (enum entry_kind kind = 0; f->user_data && kind < ENTRY_KIND_COUNT; kind++)
		n += entry_counts_as(f, kind, anomaly) ? entry_sum_of(f, kind).count : 0;
	return n;
}

struct message entries_text(const struct findings *f, enum anomaly anomaly)
{
	struct message all = MESSAGE_NONE;

	for (enum entry_kind kind = 0; kind < ENTRY_KIND_COUNT; kind++) {
		struct entry_sum sum = entry_sum_of(f, kind);

		if (sum.worst && entry_counts_as(f, kind, anomaly))
			message_append(&all, "; ", entry_sum_sentence(&sum));
	}
	return all;
}

/* ---- sentences ---- */

static const enum msg_id entry_phrases[ENTRY_LEADERS + 1] = {
	[ENTRY_TRUNCATED] = MSG_DATA_TRUNCATED,
	[ENTRY_RECREATED] = MSG_DATA_RECREATED,
	[ENTRY_DELETED] = MSG_DATA_DELETED,
	[ENTRY_UNCOMPACTED] = MSG_DATA_UNCOMPACTED,
	[ENTRY_DELETED_UNREAD] = MSG_DATA_DELETED_UNREAD,
	[ENTRY_OFFSETS_LOST] = MSG_DATA_OFFSETS_LOST,
	[ENTRY_TOPIC_STOPPED] = MSG_DATA_TOPIC_STOPPED,
	[ENTRY_TOPIC_THROTTLED] = MSG_DATA_TOPIC_SLOWED,
	[ENTRY_GROUP_STOPPED] = MSG_DATA_GROUP_STOPPED,
	[ENTRY_UNCLEAN_UNSEEN] = MSG_DATA_UNCLEAN_UNSEEN,
	[ENTRY_IDLE_OFFSETS_GONE] = MSG_DATA_IDLE_OFFSETS_GONE,
	[ENTRY_PURGED_UNSEEN] = MSG_DATA_PURGED_UNSEEN,
	[ENTRY_MAY_SKIP] = MSG_DATA_MAY_SKIP,
	[ENTRY_WILL_DELETE] = MSG_DATA_WILL_DELETE,
	[ENTRY_MAY_DELETE] = MSG_DATA_MAY_DELETE,
	[ENTRY_PURGED] = MSG_DATA_PURGED,
	[ENTRY_DROPS_OLD] = MSG_DATA_DROPS_OLD,
	[ENTRY_WEAKENED] = MSG_DATA_WEAKENED,
	[ENTRY_UNCLEAN] = MSG_DATA_UNCLEAN,
	[ENTRY_TOPIC_QUIET] = MSG_DATA_TOPIC_STOPPED,
	[ENTRY_TOPIC_SLOWED] = MSG_DATA_TOPIC_SLOWED,
	[ENTRY_GROUP_QUIET] = MSG_DATA_GROUP_STOPPED,
	[ENTRY_REWOUND] = MSG_DATA_REWOUND,
	[ENTRY_JUMPED] = MSG_DATA_JUMPED,
	[ENTRY_SETTING] = MSG_DATA_SETTING,
	[ENTRY_LEADERS] = MSG_DATA_LEADERS,
};

/* MSG_COUNT: the sign has no words of its own. */
static const enum msg_id sign_phrases[SIGN_COUNT] = {
	[SIGN_NONE] = MSG_COUNT,
	[SIGN_UNCLEAN] = MSG_DATA_SIGN_UNCLEAN,
	[SIGN_EMPTY_DISKS] = MSG_COUNT,
	[SIGN_COMPACTED] = MSG_COUNT,
	[SIGN_SETTING] = MSG_DATA_SIGN_SETTING,
	[SIGN_ACL_REMOVED] = MSG_DATA_SIGN_ACL_REMOVED,
	[SIGN_ACL_DENIES] = MSG_DATA_SIGN_ACL_DENIES,
	[SIGN_ACL_FIRST] = MSG_DATA_SIGN_ACL_FIRST,
	[SIGN_QUOTA] = MSG_DATA_SIGN_QUOTA,
	[SIGN_MEMBERS] = MSG_DATA_SIGN_MEMBERS,
	[SIGN_LEADER] = MSG_DATA_SIGN_LEADER,
};

/* Any client can choose the name of a group, and an operator that of a principal. */
static struct message entry_text(const char *text)
{
	SCOPED(text_free) char *shown = watched_shown_name(text ? text : "");

	return message_text(shown);
}

struct message entry_sentence(const struct data_entry *x)
{
	struct message count = message_number((uint64_t)x->count), m;

	if (x->sign == SIGN_EMPTY_DISKS)
		return MESSAGE(DATA_VANISHED, entry_text(x->topic), count);
	if (x->sign == SIGN_COMPACTED)
		count = MESSAGE(DATA_UP_TO, count);
	m = MESSAGE_OF(x->kind < ARRAY_LEN(entry_phrases) ? entry_phrases[x->kind]
							  : MSG_DATA_SETTING,
		       entry_text(x->topic), entry_text(x->group), count,
		       message_units("%.0f s", ns_to_s(x->ns)), entry_text(x->detail));
	if (sign_phrases[x->sign] != MSG_COUNT)
		return MESSAGE_OF(sign_phrases[x->sign], m, entry_text(x->detail));
	return x->kind == ENTRY_TOPIC_QUIET || x->kind == ENTRY_GROUP_QUIET
		       ? MESSAGE(DATA_MAY_BE_JOB, m)
		       : m;
}

struct message entry_sum_sentence(const struct entry_sum *sum)
{
	struct message m = sum->worst ? entry_sentence(sum->worst) : MESSAGE_NONE;

	return sum->len > 1 ? MESSAGE(DATA_MORE, m, sum->len - 1) : m;
}

struct message entries_totals(const struct findings *f, enum entry_kind topics,
			      enum entry_kind groups)
{
	uint64_t n_topics = entry_sum_of(f, topics).count,
		 n_groups = entry_sum_of(f, groups).count;

	if (!n_groups)
		return n_topics ? MESSAGE(DATA_TOPICS, n_topics) : MESSAGE_NONE;
	if (!n_topics)
		return MESSAGE(DATA_GROUPS, n_groups);
	return MESSAGE(ADVICE_AND, MESSAGE(DATA_TOPICS, n_topics),
		       MESSAGE(DATA_GROUPS, n_groups));
}
