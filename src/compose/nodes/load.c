#include "compose/nodes/load.h"

#include "base/mem.h"
#include "compose/files.h"
#include "compose/mounted_secrets.h"
#include "compose/nodes/choice.h"
#include "compose/nodes/faulty_services.h"
#include "compose/nodes/host_network.h"
#include "compose/nodes/image_settings.h"
#include "compose/nodes/kafka_node.h"
#include "compose/nodes/overrides.h"
#include "compose/nodes/placing.h"
#include "compose/nodes/replace.h"
#include "compose/nodes/topology.h"
#include "compose/nodes/translate.h"
#include "compose/read.h"
#include "compose/resolve.h"

/* Errors hide each other, so the model is made again without the services that had some. */
enum { MODELS_MAX = 5 };

/* The files of a project, read once. Models are made from their tree. */
struct project_files {
	struct compose *compose;
	const struct compose_opts *opts;
	struct diags diags;     /* of reading and merging them */
	struct ynode *services; /* as the user wrote them */
	struct survey survey;   /* see files_survey() */
	bool is_readable;
};

static void files_open(struct project_files *f, const char *path, const char *text,
		       size_t len, const struct compose_opts *opts)
{
	struct compose_reader r = {.compose = compose_new(path, opts),
				   .diags = &f->diags};

	*f = (struct project_files){.compose = r.compose, .opts = opts};
	f->is_readable = compose_read_tree(&r, text, len, opts);
	f->services = ynode_get(f->compose->doc.root, "services");
	if (f->is_readable)
		diags_find_subjects(&f->diags, compose_service_at, f->compose);
}

/* Returns the last model if it is to be kept, else NULL. */
static struct compose *files_close(struct project_files *f, bool keeps)
{
	survey_release(&f->survey);
	diags_release(&f->diags);
	if (keeps)
		return f->compose;
	compose_free(f->compose);
	return NULL;
}

/* A KRaft cluster that runs as it is needs none. It is empty if `services` is refused. */
static const struct survey *files_survey(struct project_files *f)
{
	if (!f->survey.at && ynode_is_map(f->services) &&
	    f->services->len <= SERVICES_MAX)
		survey_read(f->compose, f->services,
			    f->opts->replace ? f->opts->replace->kafka : NULL,
			    &f->survey);
	return &f->survey;
}

/* ---- the model ---- */

/* Each step takes the model as the one before left it. Until compose_resolve(), a step may add and
 * remove services. */
static void compose_find_cluster(struct compose_reader *r,
				 const struct compose_opts *opts)
{
	struct compose *c = r->compose;

	nodes_add_image_settings(r);
	override_environments(r, opts->overrides);
	translate_nodes(r);
	override_nodes(r, opts->overrides);
	compose_resolve(r);
	check_host_network(r);
	kafka_topology(c, &c->topology, r->diags);
	if (c->has_hosts && diags_count_errors(r->diags) == 0)
		compose_place(c, opts->hosts, r->diags);
	c->topology.project = xstrdup(c->project);
}

/* The file's Kafka is refused, replaced, or runs as it is. Fills the empty `d`; false: with errors. */
static bool make_model_without(struct project_files *f, const struct replace_plan *plan,
			       const struct pair_list *faulty, struct diags *d)
{
	struct compose *c = f->compose;
	struct compose_reader r = {.compose = c,
				   .diags = d,
				   .image = f->opts->image,
				   .is_node = kafka_node_is};
	const struct ynode *key = ynode_key(c->doc.root, "services");
	struct replacing *x = NULL;
	bool is_changed = (plan->nodes || plan->kafka) && files_survey(f)->len;

	compose_forget_services(c);
	diags_add_all(d, &f->diags, faulty);
	if (!f->is_readable ||
	    (is_changed && !choice_check(&f->survey, plan->kafka, key, d)))
		return false;
	if (is_changed) {
		ynode_put(c->doc.root, key, f->services);
		x = replace_begin(&r, &f->survey, plan);
	}
	c->faulty = faulty;
	compose_read_services(&r);
	c->faulty = NULL;
	if (x)
		replace_end(x);
	compose_find_cluster(&r, f->opts);
	if (plan->nodes || plan->replicas)
		replace_note_setup(c);
	diags_find_subjects(d, compose_service_at, c);
	return diags_count_errors(d) == 0;
}

static bool diags_have_code(const struct diags *d, enum code code)
{
	for (size_t i = 0; i < d->len; i++)
		if (d->list[i].code == code)
			return true;
	return false;
}

/* If leaving services out does not help, the errors of the whole file stand, unless they hide that it has no KRaft. */
static bool make_model(struct project_files *f, const struct replace_plan *plan,
		       struct diags *d /* or NULL */)
{
	struct diags whole = DIAGS_INIT, rest = DIAGS_INIT, *last = &whole;
	struct pair_list faulty = {0};
	bool is_made = make_model_without(f, plan, &faulty, &whole);

	for (int i = 1; !is_made && i < MODELS_MAX &&
			faulty_services_find(f->compose, last, &faulty);
	     i++) {
		last = &rest;
		diags_release(&rest);
		is_made = make_model_without(f, plan, &faulty, &rest);
	}
	if (!is_made && !(diags_have_code(last, CODE_KAFKA_NO_NODE) &&
			  survey_count_brokers(files_survey(f))))
		last = &whole;
	diags_add_all(d, last, NULL);
	diags_release(&whole);
	diags_release(&rest);
	pair_list_release(&faulty);
	return is_made;
}

/* The nodes of two clusters look like one cluster with mistakes. */
static void advise_choice(struct project_files *f, struct diags *d)
{
	struct strbuf options = STRBUF_INIT;

	if (choice_list_clusters(files_survey(f), &options) > 1)
		diags_remark(d, &(struct ypos){.source = &f->compose->doc.source},
			     "if the file has several clusters, name the one to test: %s",
			     strbuf_text(&options));
	strbuf_release(&options);
}

struct compose *compose_parse(const char *path, const char *text, size_t len,
			      const struct compose_opts *opts, struct diags *d)
{
	const struct replace_plan none = {0},
				  *plan = opts->replace ? opts->replace : &none;
	struct project_files f;
	bool is_made;

	files_open(&f, path, text, len, opts);
	is_made = make_model(&f, plan, d);
	if (!is_made && d && !plan->nodes && !plan->kafka)
		advise_choice(&f, d);
	for (size_t i = 0; is_made && i < f.compose->n_services; i++)
		service_add_mounted_secrets(&f.compose->services[i]);
	return files_close(&f, is_made);
}

struct compose *compose_load(const char *path, const struct compose_opts *opts,
			     struct diags *d)
{
	return compose_parse(path, NULL, 0, opts, d);
}

/* ---- advice ---- */

/* Returns `otherwise` if the Kafka can be replaced, but no number fits; 0 if it cannot. */
static int fewest_nodes(struct project_files *f, struct replace_plan plan,
			const struct nodes_wish *wish, int otherwise)
{
	bool is_replaceable = false;

	for (plan.nodes = wish->least; plan.nodes <= REPLACE_NODES_MAX; plan.nodes++) {
		if (!make_model(f, &plan, NULL))
			continue;
		if (!wish->fits || wish->fits(wish->arg, f->compose))
			return plan.nodes;
		is_replaceable = true;
	}
	return is_replaceable ? otherwise : 0;
}

int compose_nodes_that_help(const char *path, const struct compose_opts *opts,
			    const struct nodes_wish *wish)
{
	const struct replace_plan *plan = opts->replace;
	struct compose_opts trial = *opts;
	struct project_files f;
	size_t brokers = 0;
	bool is_kraft = true;
	int found = 0;

	trial.choose_ports = false;
	files_open(&f, path, NULL, 0, &trial);
	(void)files_survey(&f);
	survey_foreach (it, &f.survey)
		if (surveyed_is_broker(it) &&
		    server_is_chosen(&f.survey, plan->kafka, it)) {
			brokers++;
			is_kraft &= it->kind == OLD_KRAFT;
		}
	/* A KRaft cluster with a mistake is meant to be tested itself. */
	if (plan->nodes || !is_kraft || brokers < REPLACE_USUAL_NODES)
		found = fewest_nodes(&f, *plan, wish,
				     plan->nodes || is_kraft ? 0 : wish->least);
	(void)files_close(&f, false);
	return found;
}
