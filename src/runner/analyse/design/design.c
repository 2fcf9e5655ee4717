#include "runner/analyse/design/design.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/failures/what_if.h"
#include "model/plan/survival.h"
#include "model/run/coordinator.h"

/* With fewer, no replica or voter is left to spare beside a second one. */
enum { USUAL_REPLICAS = 3, LEAST_VOTERS = 3 };

/* Since this version, a broker without a default.replication.factor uses the controller's. */
enum { CONTROLLER_DEFAULTS_SINCE = 403 };

static const struct future_row {
	/* no topic can have the name of the first row */
	const char *name;
	enum setting_id replicas, min_isr;
} future_rows[FUTURE_TOPICS] = {
	[FUTURE_NEXT] = {"", SETTING_DEFAULT_REPLICAS, SETTING_MIN_ISR},
	[FUTURE_OFFSETS] = {OFFSETS_TOPIC, SETTING_OFFSETS_REPLICAS, SETTING_MIN_ISR},
	[FUTURE_TRANSACTIONS] = {TRANSACTIONS_TOPIC, SETTING_TRANSACTIONS_REPLICAS,
				 SETTING_TRANSACTIONS_MIN_ISR},
};

/* A topic as Kafka would create it, with one partition. */
struct created_topic {
	char min_isr[24];
	struct described_config config;
	struct described_partition partition;
};

struct design_check {
	struct cluster_design *out;
	const struct run *run;
	const struct ids *voters, *lost;
	/* The topics that exist, by name, then those of `created`. Owns only the array `topics`. */
	struct description all;
	struct created_topic created[FUTURE_TOPICS];
	/* the number of replicas to advise */
	int64_t enough;
};

/* ---- what the run has recorded ---- */

bool run_has_topic_settings(const struct run *run, const char *topic)
{
	for (size_t i = 0; i < run->n_snapshots; i++) {
		const struct described_topic *t = description_topic(&run->snapshots[i],
								    topic);

		if (t && t->configs_told)
			return true;
	}
	return false;
}

/* Both are sorted by name. Of a topic in both, the earlier report with settings counts. */
static void design_merge_topics(struct description *all, const struct description *d,
				const struct plan *plan)
{
	struct described_topic *merged = xcalloc(
		all->n_topics + d->n_topics + FUTURE_TOPICS, sizeof(*merged));
	size_t a = 0, b = 0, n = 0;

	while (a < all->n_topics || b < d->n_topics) {
		int order = a == all->n_topics ? 1
			    : b == d->n_topics
				    ? -1
				    : strcmp(all->topics[a].name, d->topics[b].name);
		bool keeps = order < 0 || (order == 0 && all->topics[a].configs_told);

		merged[n] = keeps ? all->topics[a] : d->topics[b];
		n += merged[n].n_partitions && !plan_topic_is_probe(plan, merged[n].name);
		a += order <= 0;
		b += order >= 0;
	}
	free(all->topics);
	all->topics = merged;
	all->n_topics = n;
}

static void design_gather(struct design_check *c)
{
	struct description *all = &c->all;

	all->leader = -1;
	all->topics = xcalloc(FUTURE_TOPICS, sizeof(*all->topics));
	for (size_t i = 0; i < c->run->n_snapshots; i++) {
		const struct description *d = &c->run->snapshots[i];

		design_merge_topics(all, d, &c->run->header.plan);
		all->topics_told |= d->topics_told;
		if (d->n_replicas) {
			all->replicas = d->replicas;
			all->n_replicas = d->n_replicas;
		}
	}
}

static void design_add_unknown(struct design_check *c, struct message what)
{
	*GROW(c->out->unknown, c->out->n_unknown) = what;
}

static void design_count_topics(struct design_check *c)
{
	struct text_list untold = {0};

	c->out->n_topics = c->all.n_topics;
	for (size_t i = 0; i < c->all.n_topics; i++) {
		const struct described_topic *t = &c->all.topics[i];

		c->out->n_partitions += t->n_partitions;
		if (!t->configs_told)
			text_list_add(&untold, t->name);
		if (!described_topic_is_of_kafka(t) &&
		    !plan_creates_topic(&c->run->header.plan, t->name))
			text_list_add(&c->out->other_topics, t->name);
	}
	if (!c->all.topics_told)
		design_add_unknown(c, MESSAGE_PLAIN(UNKNOWN_TOPICS));
	if (run_has_hidden_topics(c->run))
		design_add_unknown(c, message_hidden_topics(c->run));
	if (untold.len)
		design_add_unknown(c,
				   MESSAGE(UNKNOWN_MIN_ISR, message_of_names(&untold)));
	text_list_release(&untold);
}

/* ---- weaknesses ---- */

/* The one that is about the same change, or a new one. */
static struct weakness *design_add_weakness(struct design_check *c, struct weakness w)
{
	struct cluster_design *d = c->out;

	for (size_t i = 0; i < d->n_weaknesses; i++) {
		struct weakness *x = &d->weaknesses[i];

		if (x->kind == w.kind && x->place == w.place && x->value == w.value &&
		    x->replicas == w.replicas && x->min_isr == w.min_isr &&
		    strcmp(x->setting, w.setting) == 0)
			return x;
	}
	*GROW(d->weaknesses, d->n_weaknesses) = w;
	return &d->weaknesses[d->n_weaknesses - 1];
}

/* In the last snapshot with a quorum, or later. A node with a new disk is listed again, as an observer. */
static bool design_voter_is_lost(const struct design_check *c,
				 const struct described_replica *voter)
{
	for (size_t i = 0; i < c->all.n_replicas; i++) {
		const struct described_replica *x = &c->all.replicas[i];

		if (!x->is_voter && x->id == voter->id &&
		    x->last_fetch_wall_ms > voter->last_fetch_wall_ms)
			return true;
	}
	return ids_has(c->lost, voter->id);
}

static void design_check_lost_voters(struct design_check *c, size_t voters)
{
	struct weakness w = {.kind = WEAKNESS_LOST_VOTER,
			     .setting = "directory.id",
			     .needed = (int64_t)quorum_majority(voters) + 1};

	for (size_t i = 0; i < c->all.n_replicas; i++) {
		const struct described_replica *x = &c->all.replicas[i];
		const struct node *n = topology_by_id(&c->run->header.topology, x->id);

		if (x->is_voter && design_voter_is_lost(c, x))
			text_list_add(&w.nodes, n ? n->name : "?");
	}
	w.value = (int64_t)voters - (int64_t)w.nodes.len;
	if (w.nodes.len && w.value < w.needed)
		(void)design_add_weakness(c, w);
	else
		text_list_release(&w.nodes);
}

/* The controllers of a dynamic quorum that could be added to it, if that is enough. */
static struct text_list design_spare_controllers(const struct design_check *c)
{
	const struct topology *t = &c->run->header.topology;
	struct text_list names = {0};

	for (size_t i = 0; topology_voters(t) >= LEAST_VOTERS && i < t->len; i++)
		if (t->nodes[i].roles & ROLE_CONTROLLER &&
		    !ids_has(c->voters, t->nodes[i].id))
			text_list_add(&names, t->nodes[i].name);
	return names;
}

/* A dynamic quorum may have fewer voters than the cluster has controllers, but not more. */
static void design_check_voters(struct design_check *c)
{
	const struct topology *t = &c->run->header.topology;
	size_t voters = 0;

	for (size_t i = 0; i < c->all.n_replicas; i++)
		voters += c->all.replicas[i].is_voter;
	if (!voters &&
	    (t->quorum == QUORUM_STATIC || !quorum_minority(topology_voters(t))))
		voters = topology_voters(t);
	if (t->quorum == QUORUM_DYNAMIC && c->voters->len < voters)
		voters = c->voters->len;
	c->out->n_voters = voters;
	design_check_lost_voters(c, voters);
	if (!voters)
		design_add_unknown(c, MESSAGE_PLAIN(UNKNOWN_VOTERS));
	else if (quorum_minority(voters) == 0)
		(void)design_add_weakness(
			c,
			(struct weakness){.kind = WEAKNESS_VOTERS,
					  .setting = t->quorum == QUORUM_DYNAMIC
							     ? "--initial-controllers"
							     : "controller.quorum.voters",
					  .nodes = design_spare_controllers(c),
					  .value = (int64_t)voters,
					  .needed = LEAST_VOTERS});
}

static void design_check_brokers(struct design_check *c)
{
	int64_t brokers = (int64_t)topology_brokers(&c->run->header.topology);
	int64_t least = (int64_t)plan_least_brokers(&c->run->header.plan);

	c->out->n_brokers = (size_t)brokers;
	c->enough = brokers >= least && brokers < USUAL_REPLICAS ? brokers
								 : USUAL_REPLICAS;
	if (brokers < least)
		(void)design_add_weakness(
			c, (struct weakness){.kind = WEAKNESS_BROKERS,
					     .setting = "process.roles",
					     .value = brokers,
					     .needed = least > c->enough ? least
									 : c->enough});
}

/* ---- topics that do not exist yet ---- */

static bool node_leaves_default_to_controller(const struct run *run, const struct node *n)
{
	const struct effective_settings *s = &run->settings;
	struct setting_value v = node_setting_at(s, n->id, SETTING_DEFAULT_REPLICAS,
						 AT_START);

	if (n->roles & ROLE_CONTROLLER ||
	    node_setting_at(s, n->id, SETTING_VERSION, AT_START).value <
		    CONTROLLER_DEFAULTS_SINCE)
		return false;
	for (size_t i = 0; i < run->n_snapshots; i++)
		for (size_t k = 0; k < run->snapshots[i].n_nodes; k++)
			if (run->snapshots[i].nodes[k].id == n->id &&
			    described_node_sets(&run->snapshots[i].nodes[k],
						SETTING_DEFAULT_REPLICAS))
				return false;
	return v.source == SOURCE_DEFAULT || v.source == SOURCE_CLUSTER;
}

/* Any node that applies the setting may create the topic, so the smallest value counts. Unknown: a
 * node has not reported its own, and no other has a value of 1. */
static struct setting_value design_default_replicas(const struct run *run,
						    enum setting_id id)
{
	const struct topology *t = &run->header.topology;
	struct setting_value least = {0, SOURCE_UNKNOWN};
	bool is_complete = true;

	for (size_t i = 0; i < t->len; i++) {
		const struct node *n = &t->nodes[i];
		struct setting_value v = node_setting_at(&run->settings, n->id, id,
							 AT_START);

		if (!(n->roles & kafka_setting_rows[id].role) ||
		    (id == SETTING_DEFAULT_REPLICAS &&
		     node_leaves_default_to_controller(run, n)))
			continue;
		is_complete &= v.source != SOURCE_UNKNOWN;
		if (v.source && (!least.source || v.value < least.value))
			least = v;
	}
	return is_complete || least.value == 1
		       ? least
		       : (struct setting_value){0, SOURCE_UNKNOWN};
}

static void design_create_topic(struct design_check *c, enum future_topic which,
				int64_t replicas, struct setting_value min_isr)
{
	const struct topology *t = &c->run->header.topology;
	struct created_topic *made = &c->created[which];

	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].roles & ROLE_BROKER &&
		    (int64_t)made->partition.replicas.len < replicas)
			ids_add(&made->partition.replicas, t->nodes[i].id);
	(void)snprintf(made->min_isr, sizeof(made->min_isr), "%lld",
		       (long long)min_isr.value);
	made->config = (struct described_config){
		xstrdup(kafka_setting_rows[SETTING_MIN_ISR].key), made->min_isr};
	c->all.topics[c->all.n_topics++] = (struct described_topic){
		.name = xstrdup(future_rows[which].name),
		.configs_told = min_isr.source != SOURCE_UNKNOWN,
		.configs = &made->config,
		.n_configs = 1,
		.partitions = &made->partition,
		.n_partitions = 1};
}

static void design_add_future_topic(struct design_check *c, enum future_topic which,
				    struct text_list *unknown)
{
	const struct future_row *row = &future_rows[which];
	const char *key = kafka_setting_rows[row->replicas].key;
	const char *min_key = kafka_setting_rows[row->min_isr].key;
	struct setting_value replicas = design_default_replicas(c->run, row->replicas);
	struct setting_value min_isr = cluster_setting_at(&c->run->settings, row->min_isr,
							  AT_START);
	int64_t brokers = (int64_t)c->out->n_brokers;

	if (!min_isr.source && !text_list_has(unknown, min_key))
		text_list_add(unknown, min_key);
	if (!replicas.source)
		text_list_add(unknown, key);
	else if (replicas.value <= brokers)
		design_create_topic(c, which, replicas.value, min_isr);
	else if (brokers >= c->enough) /* otherwise brokers are missing anyway */
		design_add_weakness(c, (struct weakness){.kind = WEAKNESS_NOT_CREATABLE,
							 .setting = key,
							 .value = replicas.value,
							 .needed = brokers})
			->future |= 1U << which;
}

static void design_add_future_topics(struct design_check *c)
{
	const struct description existing = c->all;
	struct text_list unknown = {0};

	for (enum future_topic which = 0; which < FUTURE_TOPICS; which++)
		if (!description_topic(&existing, future_rows[which].name))
			design_add_future_topic(c, which, &unknown);
	if (unknown.len)
		design_add_unknown(c,
				   MESSAGE(UNKNOWN_DEFAULTS, message_of_names(&unknown)));
	text_list_release(&unknown);
}

/* ---- topics with an outage ---- */

/* FUTURE_TOPICS: Kafka has no settings for this topic in particular. */
static enum future_topic future_topic_of(const char *name)
{
	enum future_topic which = 0;

	while (which < FUTURE_TOPICS && strcmp(future_rows[which].name, name) != 0)
		which++;
	return which;
}

static struct weakness weakness_of_replicas(const struct design_check *c,
					    const char *name, struct weakness w)
{
	enum future_topic which = future_topic_of(name);

	w.kind = WEAKNESS_REPLICAS;
	w.value = w.replicas;
	w.needed = c->enough;
	w.setting = "replication.factor";
	w.place = PLACE_TOPIC;
	if (w.min_isr <
	    w.needed) /* it can stay, so topics need not be told apart by it */
		w.min_isr = 0;
	if (plan_creates_topic(&c->run->header.plan, name)) {
		w.setting = "replication";
		w.place = PLACE_SCENARIO;
	} else if (which < FUTURE_TOPICS &&
		   design_default_replicas(c->run, future_rows[which].replicas).value ==
			   w.value) {
		w.setting = kafka_setting_rows[future_rows[which].replicas].key;
		w.place = PLACE_NODES;
	}
	return w;
}

static struct weakness weakness_of_min_isr(const struct design_check *c, const char *name,
					   struct weakness w)
{
	const struct plan *plan = &c->run->header.plan;
	enum future_topic which = future_topic_of(name);
	enum setting_id id = which < FUTURE_TOPICS ? future_rows[which].min_isr
						   : SETTING_MIN_ISR;

	w.kind = WEAKNESS_MIN_ISR;
	w.value = w.min_isr;
	w.needed = w.replicas - 1;
	w.setting = kafka_setting_rows[SETTING_MIN_ISR].key;
	w.place = PLACE_TOPIC;
	if (planned_topic_setting(plan_topic(plan, name), SETTING_MIN_ISR).source) {
		w.place = PLACE_SCENARIO;
	} else if (cluster_setting_at(&c->run->settings, id, AT_START).value == w.value) {
		w.setting = kafka_setting_rows[id].key;
		w.place = PLACE_NODES;
	}
	return w;
}

static void design_blame_topic(struct design_check *c, size_t index, bool has_changed)
{
	const struct described_topic *t = &c->all.topics[index];
	struct weakness w = {.replicas = INT64_MAX}, *to;

	for (size_t i = 0; i < t->n_partitions; i++)
		if ((int64_t)t->partitions[i].replicas.len < w.replicas)
			w.replicas = (int64_t)t->partitions[i].replicas.len;
	if (t->configs_told)
		w.min_isr = described_topic_setting(t, SETTING_MIN_ISR).value;
	else if (w.replicas > 1) /* the rules have assumed a minimum */
		return;
	w = w.replicas < c->enough ? weakness_of_replicas(c, t->name, w)
				   : weakness_of_min_isr(c, t->name, w);
	if (has_changed)
		w.place = PLACE_TOPIC;
	to = design_add_weakness(c, w);
	if (index < c->out->n_topics)
		text_list_add(&to->topics, t->name);
	else
		to->future |= 1U << future_topic_of(t->name);
}

static void design_mark(bool *is_affected, const struct affected *a)
{
	for (size_t i = 0; i < a->offline_topics.len; i++)
		is_affected[a->offline_topics.id[i]] = true;
	for (size_t i = 0; i < a->refuse_topics.len; i++)
		is_affected[a->refuse_topics.id[i]] = true;
}

/* For each topic: is the loss of some node an outage of it? Caller frees. */
static bool *design_find_affected(const struct design_check *c)
{
	struct failover_settings settings = failover_settings_from(&c->run->settings);
	bool *is_affected = xcalloc(c->all.n_topics + 1, sizeof(*is_affected));
	struct what_if w;

	what_if_make(&w, &(struct what_if_input){.now = &c->all,
						 .settings = &settings,
						 .by_design = true});
	design_mark(is_affected, &w.current);
	design_mark(is_affected, &w.rolling);
	what_if_release(&w);
	return is_affected;
}

static void design_take_last_report(const struct run *run, struct described_topic *topic)
{
	for (size_t i = run->n_snapshots; i-- > 0;) {
		const struct described_topic *last = description_topic(&run->snapshots[i],
								       topic->name);

		if (last && last->configs_told && last->n_partitions) {
			*topic = *last;
			return;
		}
	}
}

static void design_check_topics(struct design_check *c)
{
	bool *at_first = design_find_affected(c), *at_last;

	for (size_t i = 0; i < c->all.n_topics; i++) {
		if (at_first[i])
			design_blame_topic(c, i, false);
		else if (i < c->out->n_topics)
			design_take_last_report(c->run, &c->all.topics[i]);
	}
	at_last = design_find_affected(c);
	for (size_t i = 0; i < c->all.n_topics; i++)
		if (at_last[i] && !at_first[i])
			design_blame_topic(c, i, true);
	free(at_first);
	free(at_last);
}

/* ---- the whole ---- */

static void design_check_release(struct design_check *c)
{
	for (size_t i = c->out->n_topics; i < c->all.n_topics; i++)
		free(c->all.topics[i].name);
	for (size_t i = 0; i < FUTURE_TOPICS; i++) {
		ids_release(&c->created[i].partition.replicas);
		free(c->created[i].config.name);
	}
	free(c->all.topics);
}

void cluster_design_make(struct cluster_design *d, const struct run *run,
			 const struct ids *voters, const struct ids *lost)
{
	struct design_check c = {.out = d, .run = run, .voters = voters, .lost = lost};

	*d = (struct cluster_design){0};
	design_gather(&c);
	design_count_topics(&c);
	design_check_voters(&c);
	design_check_brokers(&c);
	design_add_future_topics(&c);
	design_check_topics(&c);
	for (size_t i = 0; i < d->n_weaknesses; i++)
		weakness_write_texts(&d->weaknesses[i]);
	design_check_release(&c);
}

void cluster_design_release(struct cluster_design *d)
{
	for (size_t i = 0; i < d->n_weaknesses; i++) {
		text_list_release(&d->weaknesses[i].topics);
		text_list_release(&d->weaknesses[i].nodes);
	}
	free(d->weaknesses);
	free(d->unknown);
	text_list_release(&d->other_topics);
	*d = (struct cluster_design){0};
}
