#include "predict/report/what_if_json.h"

#include "base/mem.h"
#include "predict/report/forecast_json.h"
#include "predict/report/remedy_json.h"
#include "predict/what_if/what_if_text.h"

#include <string.h>

/* The context of all tables here is an array with the name of each topic. All lists share these
 * values, because a large cluster has millions of entries. */

/* ---- partitions with an outage ---- */

struct affected_json {
	size_t partitions;
	struct ids topics;
	size_t left_out;
	/* only of offline partitions */
	struct offline_group certain, possible, unknown;
};

static json_t *offline_group_json(const void *context, const void *at);
#define VALUE_GROUP(member) \
	VALUE_BY(struct affected_json, member, "~affected", offline_group_json)

static json_t *left_out_json(UNUSED const void *context, const void *at)
{
	const size_t *n = at;

	return *n ? value_count(*n) : NULL;
}

static const struct json_row affected_rows[] = {
	{"partitions", VALUE_AT(struct affected_json, partitions), NULL},
	{"topics", VALUE_BY(struct affected_json, topics, "[s]", topic_names_json), NULL},
	{"topics_left_out", VALUE_BY(struct affected_json, left_out, "~i", left_out_json),
	 "number of further topics; in pairs, if these have over 300 000 names together, "
	 "and wherever the names of one list of losses exceed 64 MiB"},
	{"unclean_certain", VALUE_GROUP(certain),
	 "those of the offline partitions that get a leader at once by an unclean election, and lose records"},
	{"unclean_possible", VALUE_GROUP(possible),
	 "those that lose records if an out-of-sync replica is up first"},
	{"unclean_unknown", VALUE_GROUP(unknown),
	 "those that may lose records, because unclean.leader.election.enable is unknown"},
	JSON_ROW_END,
};
static const struct json_table affected_table = {.name = "affected",
						 .rows = affected_rows};

static json_t *offline_group_json(const void *context, const void *at)
{
	const struct offline_group *g = at;
	struct affected_json j;

	if (!g->partitions)
		return NULL;
	j = (struct affected_json){.partitions = g->partitions,
				   .topics = g->topics,
				   .left_out = g->left_out};
	return json_table_object(&affected_table, &j, context);
}

static json_t *refuse_json(const void *context, const void *at)
{
	const struct affected *a = at;
	struct affected_json j = {.partitions = a->refuse,
				  .topics = a->refuse_topics,
				  .left_out = a->refuse_left_out};

	return json_table_object(&affected_table, &j, context);
}

static json_t *offline_json(const void *context, const void *at)
{
	const struct affected *a = at;
	struct affected_json j = {a->offline,
				  a->offline_topics,
				  a->offline_left_out,
				  a->by_risk[UNCLEAN_CERTAIN],
				  a->by_risk[UNCLEAN_POSSIBLE],
				  a->by_risk[UNCLEAN_UNKNOWN]};

	return json_table_object(&affected_table, &j, context);
}

#define VALUE_REFUSE(type, member)  VALUE_BY(type, member, "affected", refuse_json)
#define VALUE_OFFLINE(type, member) VALUE_BY(type, member, "affected", offline_json)

/* ---- some nodes ---- */

/* A program that knows only this member must not take unknown for safe. */
static json_t *is_outage_json(UNUSED const void *context, const void *at)
{
	const enum safety *s = at;

	return json_boolean(*s != SAFETY_SAFE);
}

static json_t *safety_json(UNUSED const void *context, const void *at)
{
	const enum safety *s = at;

	return value_text(safety_name(*s));
}

#define LOSS(member) VALUE_AT(struct node_loss, member)
static const struct json_row loss_rows[] = {
	{"name", LOSS(name), NULL},
	{"nodes", VALUE_PLAIN_LIST(struct node_loss, nodes.id, nodes.len), "node ids"},
	{"controller", LOSS(has_controller), "the active controller is among them"},
	{"quorum", LOSS(has_quorum), "a majority of the controllers remains"},
	{"outage", VALUE_BY(struct node_loss, safety, "b", is_outage_json),
	 "a graceful shutdown would be an outage for some client, or that cannot be ruled out"},
	{"verdict", VALUE_BY(struct node_loss, safety, "s", safety_json),
	 "of a graceful shutdown: safe, unsafe or unknown"},
	{"prolongs", LOSS(prolonged),
	 "number of partitions with a replica on them that have an outage already"},
	{"leads", LOSS(leads), "number of partitions, summed over the nodes"},
	{"in_isr", LOSS(in_isr), "the same of those with a replica in the ISR"},
	{"waits_least_s", VALUE_SECONDS(struct node_loss, waits.least_ns),
	 "after a crash, producers with acks=all wait at least this long"},
	{"waits_most_s", VALUE_SECONDS(struct node_loss, waits.most_ns), NULL},
	{"crash_refuse", VALUE_REFUSE(struct node_loss, crash),
	 "after a crash, acks=all is refused until a node is back"},
	{"crash_offline", VALUE_OFFLINE(struct node_loss, crash), NULL},
	{"stop_refuse", VALUE_REFUSE(struct node_loss, stop),
	 "the same after a graceful shutdown"},
	{"stop_offline", VALUE_OFFLINE(struct node_loss, stop), NULL},
	JSON_ROW_END,
};
static const struct json_table loss_table = {.name = "loss", .rows = loss_rows};

/* The names of topics in one list of losses, each with its indentation. */
enum { LOSS_NAMES_BYTES = 64 << 20, NAME_INDENT_BYTES = 16 };

static void topics_fit(const struct description *d, struct ids *topics, size_t *left_out,
		       size_t *bytes)
{
	size_t n = 0;

	for (; n < topics->len && *bytes < LOSS_NAMES_BYTES; n++)
		*bytes += strlen(d->topics[topics->id[n]].name) + NAME_INDENT_BYTES;
	*left_out += topics->len - n;
	topics->len = n;
}

static void affected_fit(const struct description *d, struct affected *a, size_t *bytes)
{
	topics_fit(d, &a->offline_topics, &a->offline_left_out, bytes);
	topics_fit(d, &a->refuse_topics, &a->refuse_left_out, bytes);
	for (size_t i = UNCLEAN_UNKNOWN; i < UNCLEAN_RISKS; i++)
		topics_fit(d, &a->by_risk[i].topics, &a->by_risk[i].left_out, bytes);
}

/* A copy that borrows as many topics as fit. Caller frees. */
static struct node_loss *losses_fit(const struct description *d,
				    const struct node_loss *from, size_t n)
{
	struct node_loss *l = xcalloc(n + 1, sizeof(*l));
	size_t bytes = 0;

	for (size_t i = 0; i < n; i++) {
		l[i] = from[i];
		affected_fit(d, &l[i].crash, &bytes);
		affected_fit(d, &l[i].stop, &bytes);
	}
	return l;
}

/* ---- what is missing ---- */

struct missing_json {
	const char *kind, *what, *remedy;
};

static const struct json_row missing_json_rows[] = {
	{"kind", VALUE_AT(struct missing_json, kind),
	 "topics, min-isr, quorum, node-states or current-metadata"},
	{"what", VALUE_AT(struct missing_json, what), "text for people, with the cause"},
	{"remedy", VALUE_AT(struct missing_json, remedy),
	 "text for people: how to get it"},
	JSON_ROW_END,
};
static const struct json_table missing_table = {.name = "missing",
						.rows = missing_json_rows};

static json_t *missing_list_json(const void *context, const void *at)
{
	const struct what_if_answer *a = at;
	struct strbuf what = STRBUF_INIT;
	json_t *out = json_array();

	for (enum missing_kind kind = 0; kind < MISSING_KINDS; kind++) {
		struct missing_json j = {.kind = missing_kind_name(kind),
					 .remedy = missing_remedy(a->all, kind)};

		if (!(a->missing & 1U << kind))
			continue;
		strbuf_clear(&what);
		missing_text(a->all, kind, &what);
		j.what = strbuf_text(&what);
		value_push(out, json_table_object(&missing_table, &j, context));
	}
	strbuf_release(&what);
	return out;
}

/* ---- the whole ---- */

struct what_if_json {
	struct what_if all;
	struct what_if_answer answer;
	const char *worst, *unclean;
	size_t pairs_left_out;
	struct restart_advice advice;
};

#define WHAT_IF(member) VALUE_AT(struct what_if_json, member)
#define WHAT_IF_TOPICS(member) \
	VALUE_BY(struct what_if_json, member, "[s]", topic_names_json)
#define WHAT_IF_LOSSES(member, len) \
	VALUE_LIST(struct what_if_json, member, len, &loss_table)
static const struct json_row what_if_rows[] = {
	{"outage", VALUE_BY(struct what_if_json, answer.safety, "b", is_outage_json),
	 "with --stop: stopping these nodes is an outage; else: a rolling restart is one. "
	 "Also true if that cannot be ruled out"},
	{"verdict", VALUE_BY(struct what_if_json, answer.safety, "s", safety_json),
	 "safe, unsafe or unknown: exit code 0, 1 or 4"},
	{"unclean_election", WHAT_IF(unclean),
	 "whether a graceful shutdown loses records by one: no, unknown, possible or certain"},
	{"missing", VALUE_BY(struct what_if_json, answer, "[missing]", missing_list_json),
	 "why the verdict is unknown"},
	{"down", VALUE_PLAIN_LIST(struct what_if_json, all.down.id, all.down.len),
	 "ids of the nodes that are down or starting"},
	{"lost_voters",
	 VALUE_PLAIN_LIST(struct what_if_json, all.lost_voters.id, all.lost_voters.len),
	 "ids of the voters that have a new directory id, and so no vote"},
	{"brokers", WHAT_IF(all.n_brokers), NULL},
	{"controllers", WHAT_IF(all.n_voters), "0: unknown"},
	{"controllers_up", WHAT_IF(all.n_voters_up), NULL},
	{"partitions", WHAT_IF(all.n_partitions), NULL},
	{"not_in_sync", WHAT_IF(all.not_in_sync), "number of replicas"},
	{"assumed", VALUE_OR_NULL(struct what_if_json, answer.assumed),
	 "text for people: what could not be read"},
	{"worst_node", VALUE_OR_NULL(struct what_if_json, worst), NULL},
	{"offline_now", VALUE_OFFLINE(struct what_if_json, all.current), NULL},
	{"refuse_now", VALUE_REFUSE(struct what_if_json, all.current), NULL},
	{"rolling_offline", VALUE_OFFLINE(struct what_if_json, all.rolling),
	 "for a time, while the nodes are restarted one after the other"},
	{"rolling_refuse", VALUE_REFUSE(struct what_if_json, all.rolling), NULL},
	{"one_replica", WHAT_IF_TOPICS(all.one_replica),
	 "topics with one replica; those of Kafka itself first"},
	{"no_spare", WHAT_IF_TOPICS(all.no_spare),
	 "topics with as many replicas as min.insync.replicas"},
	{"nodes", WHAT_IF_LOSSES(all.nodes, all.n_nodes), NULL},
	{"racks", WHAT_IF_LOSSES(all.racks, all.n_racks), NULL},
	{"pairs", WHAT_IF_LOSSES(all.pairs, all.n_pairs),
	 "with over 400 nodes or very many replicas, only the first 1000 with a lasting outage"},
	{"pairs_left_out", WHAT_IF(pairs_left_out), "number of further pairs"},
	{"pairs_lasting", WHAT_IF(all.n_lasting_pairs),
	 "number of all pairs whose crash leaves an outage until a node is back"},
	{"steps", WHAT_IF_LOSSES(answer.steps, answer.n_steps), "of --stop and --then"},
	{"batches", WHAT_IF_LOSSES(advice.order.batches, advice.order.len),
	 "of --order: the nodes that are restarted together, in this order"},
	{"ignored", WHAT_IF_TOPICS(advice.ignored.topics),
	 "topics that --ignore matches"},
	{"blocking", VALUE_BY(struct what_if_json, advice, "[blocking]", blocking_json),
	 "the first 1000 partitions that make the verdict unsafe"},
	{"remedy", VALUE_BY(struct what_if_json, advice, "remedy", remedy_json), NULL},
	JSON_ROW_END,
};
static const struct json_table *const what_if_objects[] = {&affected_table,
							   &loss_table,
							   &missing_table,
							   &blocking_table,
							   &remedy_table,
							   &min_isr_change_table,
							   NULL};
const struct json_table what_if_table = {
	.name = "what_if", .rows = what_if_rows, .objects = what_if_objects};

void what_if_json(const struct what_if_answer *a, const struct restart_advice *advice,
		  struct strbuf *out)
{
	const struct what_if *w = a->all;
	struct what_if_json j = {*w,
				 *a,
				 w->worst < w->n_nodes ? w->nodes[w->worst].name : NULL,
				 unclean_risk_name(a->risk),
				 w->n_all_pairs - w->n_pairs,
				 *advice};
	json_t *names = json_array();

	for (size_t i = 0; i < w->in.now->n_topics; i++)
		value_push(names, value_text(w->in.now->topics[i].name));
	j.all.nodes = losses_fit(w->in.now, w->nodes, w->n_nodes);
	j.all.racks = losses_fit(w->in.now, w->racks, w->n_racks);
	j.all.pairs = losses_fit(w->in.now, w->pairs, w->n_pairs);
	j.advice.order.batches = losses_fit(w->in.now, advice->order.batches,
					    advice->order.len);
	value_dump(json_table_object(&what_if_table, &j, names), out);
	free(j.all.nodes);
	free(j.all.racks);
	free(j.all.pairs);
	free(j.advice.order.batches);
	json_decref(names);
}
