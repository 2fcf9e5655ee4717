/* workload_transactions.c - workloads that write in transactions (`transactional`), and those that copy (`from`). */
#include "runner/scenario/build.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/plan/client_kind.h"

#define COMMIT_EVERY_NS (1 * NS_PER_S)
#define COPY_RATE_MPS   (INT64_C(1000) * 1000)

static const struct bound transactional_bounds[] = {
	{"commit_every", 10 * NS_PER_MS, 600 * NS_PER_S, "10ms to 10m"},
	{"commit_records", 1, 1000000, "1 to 1000000"},
	{"abort_every", 2, 1000000, "2 to 1000000"},
	{"abort_share", 1, 900000, "more than 0% and at most 90%"},
	{0},
};

static bool is_transactional(struct build *b, const struct ynode *value)
{
	static const struct field whether[] = {
		{"transactional", FIELD_BOOL, 0, NULL, NULL, NULL}, FIELD_END};
	struct params p = {0};
	bool is_so;

	b->has_unread_workload |= !read_shorthand(b, value, whether, NULL,
						  "transactional", &p);
	is_so = params_num(&p, "transactional", 0);
	params_release(&p);
	return is_so;
}

static void read_transaction_limits(struct build *b, const struct ynode *map,
				    struct workload_plan *w)
{
	struct params p = {0};

	if (read_fields(b, map, transactional_fields, transactional_bounds,
			"'transactional'", &p) &&
	    (map->len > 0 || read_some_of(b, map, map, "commit_every|commit_records",
					  "'transactional'"))) {
		w->commit_records = params_num(&p, "commit_records", 0);
		w->commit_every_ns = params_num(&p, "commit_every",
						w->commit_records ? 0 : COMMIT_EVERY_NS);
		w->abort_every = params_num(&p, "abort_every", 0);
		w->abort_ppm = params_num(&p, "abort_share", 0);
	} else {
		b->has_unread_workload = true;
	}
	if (w->abort_every && w->abort_ppm)
		(void)read_one_of(b, map, map, "abort_every|abort_share",
				  "'transactional'");
	params_release(&p);
}

/* Refuses keys that transactions cannot be combined with. */
static void check_transactional(struct build *b, const struct ynode *map,
				const struct workload_plan *w)
{
	const char *key = ynode_key(map, "transactional") ? "transactional" : "from";

	if (w->acks != ACKS_ALL)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "acks"),
			     "'%s' needs acks all, not acks %s", key, acks_name(w->acks));
	if (ynode_key(map, "idempotent") && !w->idempotent)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "idempotent"),
			     "'%s' needs the idempotent producer: leave out "
			     "'idempotent: false'",
			     key);
	if (ynode_key(map, "records"))
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, key),
			     "'%s' goes with 'rate', not with 'records'", key);
}

/* `transactional: true`, or a mapping with the conditions of a commit. */
void read_transactional(struct build *b, const struct ynode *map, struct workload_plan *w)
{
	const struct ynode *value = ynode_get(map, "transactional");

	if (!value || ynode_is_list(value))
		return; /* a list was refused by its type */
	if (ynode_is_map(value))
		read_transaction_limits(b, value, w);
	else
		w->commit_every_ns = is_transactional(b, value) ? COMMIT_EVERY_NS : 0;
	if (!workload_is_transactional(w))
		return;
	check_transactional(b, map, w);
	w->idempotent = true;
}

/* `from`: it copies another topic, always within transactions. */
void read_source(struct build *b, const struct ynode *map, const struct params *p,
		 struct workload_plan *w)
{
	const char *source = params_text(p, "from", NULL);

	if (!source)
		return;
	w->source = xstrdup(source);
	check_plan_topic(b, ynode_get(map, "from"), source);
	if (strcmp(source, w->topic) == 0)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "from"),
			     "workload '%s' would copy its own copies: 'from' must be "
			     "another topic than 'produce'",
			     w->name);
	if (!ynode_key(map, "rate"))
		w->rate_mps = COPY_RATE_MPS;
	if (!ynode_key(map, "transactional")) {
		check_transactional(b, map, w);
		w->idempotent = true;
	} else if (!workload_is_transactional(w) && !b->has_unread_workload) {
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "from"),
			     "'from' copies in transactions: leave out "
			     "'transactional: false'");
	}
	if (!w->commit_every_ns) /* there may be fewer records than would fill one */
		w->commit_every_ns = COMMIT_EVERY_NS;
}

/* ---- when all workloads are known ---- */

/* How long a transaction lasts. */
static int64_t commit_interval_ns(const struct workload_plan *w)
{
	int64_t ns = w->commit_every_ns ? w->commit_every_ns : INT64_MAX;
	double by_records = w->commit_records && w->rate_mps
				    ? (double)w->commit_records * 1000.0 /
					      (double)w->rate_mps * (double)NS_PER_S
				    : (double)INT64_MAX;

	return by_records < (double)ns ? (int64_t)by_records : ns;
}

/* The coordinator aborts transactions that last longer, so the client refuses a longer time limit for records. */
static void check_transaction_timeout(struct build *b, const struct ynode *map,
				      const struct workload_plan *w)
{
	static const char *const names[] = {"message.timeout.ms", "delivery.timeout.ms"};
	int64_t most = workload_transaction_timeout_ns(w);

	if (commit_interval_ns(w) >= most)
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, ynode_key(map, "transactional"),
			"a transaction of '%s' would last %s, and Kafka aborts it after "
			"%s (transaction.timeout.ms): commit more often",
			w->name, DURATION_TEXT(commit_interval_ns(w)),
			DURATION_TEXT(most));
	for (size_t i = 0; i < ARRAY_LEN(names); i++)
		if (strtod(params_text(&w->config, names[i], "0"), NULL) *
			    (double)NS_PER_MS >
		    (double)most)
			diags_report(
				b->diags, CODE_CLIENT_PROPERTY,
				ynode_key(ynode_get(map, "config"), names[i]),
				"'%s' must not be longer than a transaction may last, "
				"%s (transaction.timeout.ms)",
				names[i], DURATION_TEXT(most));
}

/* With read_committed, a record is received only after the commit. This wait does not count as late. */
static void allow_for_commits(struct build *b, const struct ynode *map,
			      struct workload_plan *w)
{
	int64_t longest = 0;

	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		const struct workload_plan *from = &b->plan->workloads[i];

		if (workload_is_transactional(from) &&
		    strcmp(from->topic, w->topic) == 0 &&
		    commit_interval_ns(from) > longest)
			longest = commit_interval_ns(from);
	}
	if (!ynode_key(map, "late_after"))
		w->late_after_ns += longest;
}

/* Each record of the source is accounted for by itself. */
static void check_copied_workloads(struct build *b, const struct ynode *map,
				   const struct workload_plan *w)
{
	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		const struct workload_plan *from = &b->plan->workloads[i];

		if (!workload_has_due_times(from) && strcmp(from->topic, w->source) == 0)
			diags_report(
				b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "from"),
				"'%s' cannot be copied: workload '%s' writes 'records' "
				"there, which are not kept one by one",
				w->source, from->name);
	}
}

void check_transactions(struct build *b, const struct ynode *workloads)
{
	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		struct workload_plan *w = &b->plan->workloads[i];
		const struct ynode *map = ynode_get(workloads, w->name);

		if (workload_is_transactional(w))
			check_transaction_timeout(b, map, w);
		if (w->source)
			check_copied_workloads(b, map, w);
		if (workload_reads_committed(w))
			allow_for_commits(b, map, w);
	}
}
