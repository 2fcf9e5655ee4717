/* override_proof.c - sees that the values of `--set` are in effect. Those of clients were checked with the plan. */
#include "runner/run/running.h"

#include "base/mem.h"
#include "base/secret.h"
#include "model/cluster/setting_names.h"
#include "runner/admin/cluster_description.h"
#include "runner/admin/reported_settings.h"

enum { PROOF_LOG_LINES = 20000 };

struct override_proof {
	struct running_scenario *run;
	const struct overrides *all;
	struct description cluster;
	/* For each of plan.sets: where it was not seen; topics of others that have their own value. */
	struct strbuf *unseen, *overridden;
	atomic_bool cancel;
	struct err err;
	int rc;
};

static void proof_add_name(struct strbuf *names, const char *name)
{
	strbuf_addf(names, "%s%s", names->len ? ", " : "", name);
}

static int proof_refute(struct override_proof *p, const struct override *o,
			const char *owner, const struct param *has, const char *why)
{
	char *shown = secret_shown_setting(has->name, has->text);

	(void)err_set(&p->err, CODE_SET_NO_EFFECT,
		      "%s=%s is not in effect: '%s' has %s=%s%s", o->name, o->shown,
		      owner, has->name, shown, why);
	free(shown);
	return -1;
}

/* ---- nodes ---- */

static int proof_refuse_name(struct override_proof *p, const struct override *o,
			     const struct node *n)
{
	const char *near = setting_is_of_nodes(o->name)
				   ? NULL
				   : setting_nearest_of_nodes(o->name);

	return err_set(&p->err, CODE_SET_NO_EFFECT,
		       "the Kafka of node '%s' reports no setting '%s'%s%s%s", n->name,
		       o->name, near ? " (did you mean '" : "", near ? near : "",
		       near ? "'?)" : "");
}

static const char *proof_why_beaten(const struct param *has)
{
	if (has->num != REPORTED_DYNAMIC)
		return "";
	return strcmp(has->name, "min.insync.replicas") == 0
		       ? " from the cluster's metadata, where the first controller has put its own; set it for 'nodes' or 'topics'"
		       : " from the cluster's metadata, which beats its own";
}

static int proof_check_node_value(struct override_proof *p, const struct override *o,
				  const struct node *n, const struct params *has,
				  bool is_whole)
{
	const struct param *found = params_get(has, o->name);

	for (const char *name = o->name; (name = setting_stronger(name));)
		if (params_get(has, name))
			return proof_refute(p, o, n->name, params_get(has, name),
					    ", which beats it");
	/* A config provider fills in ${...}, and a log masks it. */
	if (found && !strstr(o->value, "${") && !strstr(found->text, SECRET_MASK))
		return setting_values_equal(found->text, o->value)
			       ? 0
			       : proof_refute(p, o, n->name, found,
					      proof_why_beaten(found));
	if (!found && has->len && !setting_is_unreported(o->name) &&
	    (is_whole || !setting_is_of_nodes(o->name)))
		return proof_refuse_name(p, o, n);
	proof_add_name(&p->unseen[o->origin], n->name);
	return 0;
}

/* False: they are from its log, or unknown. */
static bool proof_read_node(struct cluster *c, const struct node *n, struct params *out)
{
	struct strbuf log = STRBUF_INIT;
	struct err ignored = {0};

	if (admin_node_settings(c, n, out))
		return true;
	if (cluster_log_tail(c, n, PROOF_LOG_LINES, &log, &ignored) == 0)
		(void)logged_node_settings(strbuf_text(&log), out);
	strbuf_release(&log);
	return false;
}

static void proof_check_node(struct override_proof *p, const struct node *n)
{
	bool is_read = false, is_whole = false;
	struct params has = {0};

	for (size_t i = 0; p->rc == 0 && i < p->all->len; i++) {
		if (!override_decides_node(p->all, &p->all->items[i], n->name, n->roles))
			continue;
		if (!is_read)
			is_whole = proof_read_node(p->run->cluster, n, &has);
		is_read = true;
		p->rc = proof_check_node_value(p, &p->all->items[i], n, &has, is_whole);
	}
	params_release(&has);
}

/* ---- topics ---- */

static void proof_read_topic(const struct override_proof *p, const char *name,
			     struct params *out)
{
	const struct described_topic *t = description_topic(&p->cluster, name);
	char number[24];

	if (!t || !t->n_partitions)
		return;
	(void)admin_topic_settings(p->run->cluster, name, out);
	(void)snprintf(number, sizeof(number), "%zu", t->n_partitions);
	params_set(out, "partitions", number, REPORTED_DYNAMIC);
	(void)snprintf(number, sizeof(number), "%zu", t->partitions[0].replicas.len);
	params_set(out, "replication.factor", number, REPORTED_DYNAMIC);
}

static void proof_check_topic(struct override_proof *p, const struct override *o)
{
	struct params has = {0};
	const struct param *found;

	proof_read_topic(p, o->target, &has);
	found = params_get(&has, o->name);
	if (!found)
		proof_add_name(&p->unseen[o->origin], o->target);
	else if (!setting_values_equal(found->text, o->value))
		p->rc = proof_refute(p, o, o->target, found, "");
	params_release(&has);
}

/* `name`: what topics call this setting of nodes. */
static void proof_check_inherited(struct override_proof *p, const struct override *o,
				  const char *topic, const char *name)
{
	struct params has = {0};
	const struct param *own;

	proof_read_topic(p, topic, &has);
	own = params_get(&has, name);
	if (own && own->num == REPORTED_DYNAMIC &&
	    !setting_values_equal(own->text, o->value)) {
		if (plan_topic(p->run->plan, topic))
			p->rc = proof_refute(p, o, topic, own,
					     ", which beats the value of the nodes");
		proof_add_name(&p->overridden[o->origin], topic);
	}
	params_release(&has);
}

static void proof_check_default(struct override_proof *p, const struct override *o)
{
	const char *name = setting_override_on_topics(o->name);

	for (size_t i = 0; name && p->rc == 0 && i < p->cluster.n_topics; i++) {
		const struct described_topic *t = &p->cluster.topics[i];
		const char *value = described_config(t, name);

		if (value && !setting_values_equal(value, o->value) &&
		    !described_topic_is_of_kafka(t) &&
		    !overrides_change_topic(p->all, t->name, name))
			proof_check_inherited(p, o, t->name, name);
	}
}

/* ---- all ---- */

static void override_proof_thread(void *arg)
{
	struct override_proof *p = arg;

	for (size_t i = 0; i < p->run->topology->len; i++)
		proof_check_node(p, &p->run->topology->nodes[i]);
	cluster_read_description(p->run->cluster, 10 * NS_PER_S, &p->cluster);
	for (size_t i = 0; p->rc == 0 && i < p->all->len; i++)
		if (p->all->items[i].place == OVERRIDE_TOPICS)
			proof_check_topic(p, &p->all->items[i]);
		else if (override_is_of_nodes(&p->all->items[i]))
			proof_check_default(p, &p->all->items[i]);
}

/* Appends the nodes, or the topic or client, that have the value. */
static void proof_add_owners(const struct override_proof *p, const struct override *o,
			     struct strbuf *out)
{
	const struct topology *t = p->run->topology;
	const struct workload_plan *w = o->place == OVERRIDE_CLIENTS
						? plan_workload(p->run->plan, o->target)
						: NULL;

	for (size_t i = 0; i < t->len; i++)
		if (override_decides_node(p->all, o, t->nodes[i].name, t->nodes[i].roles))
			proof_add_name(out, t->nodes[i].name);
	if (o->place == OVERRIDE_TOPICS || (w && !workload_config_change(w, o->name)))
		proof_add_name(out, o->target);
	if (o->place == OVERRIDE_IMAGE)
		proof_add_name(out, "nodes");
}

static void proof_tell_set(const struct override_proof *p, size_t origin,
			   struct strbuf *proven, struct strbuf *passed)
{
	const char *given = p->run->plan->sets.items[origin];
	struct strbuf owners = STRBUF_INIT;

	for (size_t i = 0; i < p->all->len; i++) {
		const struct override *o = &p->all->items[i];

		if ((size_t)o->origin != origin)
			continue;
		proof_add_owners(p, o, &owners);
		if (override_is_only_passed(o))
			proof_add_name(passed, given);
	}
	if (p->overridden[origin].len)
		running_announce(p->run,
				 FACT(SET_OVERRIDDEN, given, p->overridden[origin].buf));
	if (p->unseen[origin].len)
		running_announce(p->run,
				 FACT(SET_UNPROVEN, given, p->unseen[origin].buf));
	else if (owners.len)
		strbuf_addf(proven, "%s%s (%s)",
			    proven->len ? ", " : "in effect: ", given, owners.buf);
	strbuf_release(&owners);
}

static void proof_tell(const struct override_proof *p)
{
	struct strbuf line = STRBUF_INIT, passed = STRBUF_INIT;

	for (size_t i = 0; i < p->run->plan->sets.len; i++)
		proof_tell_set(p, i, &line, &passed);
	if (passed.len)
		strbuf_addf(&line, "%sset, with an effect that is not checked: %s",
			    line.len ? "; " : "", passed.buf);
	if (line.len)
		running_stage(p->run, "%s", line.buf);
	strbuf_release(&line);
	strbuf_release(&passed);
}

int running_prove_overrides(struct running_scenario *r, struct err *e)
{
	struct override_proof p = {.run = r, .all = &r->plan->overrides};
	size_t n = r->plan->sets.len;
	int rc;

	if (!n)
		return 0;
	p.unseen = xcalloc(2 * n, sizeof(*p.unseen));
	p.overridden = p.unseen + n;
	cluster_set_cancel(r->cluster, &p.cancel);
	rc = running_call(r, override_proof_thread, &p, &p.cancel, e);
	cluster_set_cancel(r->cluster, &r->cancel);
	if (rc == 0 && p.rc < 0)
		*e = p.err;
	else if (rc == 0)
		proof_tell(&p);
	for (size_t i = 0; i < 2 * n; i++)
		strbuf_release(&p.unseen[i]);
	free(p.unseen);
	description_release(&p.cluster);
	return rc < 0 ? -1 : p.rc;
}
