#include "compose/nodes/translate.h"

#include "base/mem.h"
#include "compose/nodes/node_set.h"
#include "compose/nodes/old_kafka.h"
#include "compose/nodes/settings.h"
#include "compose/nodes/settings_file.h"
#include "compose/nodes/translation.h"
#include "compose/service_files.h"

/* ---- the image that a node was written for ---- */

/* Of "${IMAGE:-apache/kafka:4.3.1}" it is the default. */
static const struct image_maker *maker_in_text(const char *written)
{
	const char *hyphen = *written == '$' ? strchr(written, '-') : NULL;
	const struct image_maker *maker = image_maker_of(written);
	char *fallback;

	if (maker || !hyphen)
		return maker;
	fallback = xstrndup(hyphen + 1, strcspn(hyphen + 1, "}"));
	maker = image_maker_of(fallback);
	free(fallback);
	return maker;
}

/* `to`: there is nothing to translate. A file that names the image itself runs as with docker compose. */
static const struct image_maker *maker_written_for(const struct translation *t)
{
	const struct service *s = t->service;
	const struct ynode *image = ynode_get(s->map, "image");
	bool is_named = image && ynode_is_scalar(image);
	const struct image_maker *named = is_named ? maker_in_text(ynode_written(image))
						   : NULL;

	if (named == t->to && !t->reader->image)
		return t->to;
	if (service_env(s, "KAFKA_CFG_PROCESS_ROLES", NULL) &&
	    !service_env(s, "KAFKA_PROCESS_ROLES", NULL))
		return &maker_bitnami;
	if (!named && is_named && t->reader->image)
		named = image_maker_of(image->text);
	if (named)
		return named;
	return t->to != &maker_confluent && service_env(s, "KAFKA_PROCESS_ROLES", NULL)
		       ? &maker_apache
		       : t->to;
}

/* A custom image may read its settings from another path than the image that replaces it. */
static void mount_settings_again(struct service *s,
				 const struct image_maker *to /* or NULL */)
{
	const char *usual = to && to->config_file ? to->config_file
						  : maker_apache.config_file;
	struct settings_file file = {0};
	char *source;

	settings_file_find(s, &file);
	source = file.path ? service_file_source(s, file.path) : NULL;
	/* A file would make Bitnami's image ignore the variables. */
	if (source && !service_mounts(s, usual) &&
	    !(to == &maker_bitnami && service_setting(s, "process.roles")))
		*GROW(s->spec.mounts,
		      s->spec.n_mounts) = (struct mount_map){.kind = MOUNT_BIND,
							     .source = xstrdup(source),
							     .target = xstrdup(usual),
							     .is_read_only = true};
	free(source);
	settings_file_release(&file);
}

static bool service_had_own_image(const struct service *s)
{
	const struct ynode *image = ynode_get(s->map, "image");

	return !image ||
	       (!image_maker_of(image->text) && !maker_in_text(ynode_written(image)));
}

static void translate_node(struct translation *t)
{
	t->to = image_maker_of(t->service->spec.image);
	t->from = t->to ? maker_written_for(t) : NULL;
	if (t->reader->image && (!t->to || makers_share_scripts(t->from, t->to)))
		mount_settings_again(t->service, t->to);
	if (t->to && t->from == t->to && t->reader->image &&
	    service_had_own_image(t->service))
		translate_own_image_data(t);
	if (t->from == t->to)
		return;
	translate_settings(t);
	translate_paths(t);
}

static void summary_add_list(struct strbuf *out, const char *title,
			     const struct text_list *list)
{
	for (size_t i = 0; i < list->len; i++)
		strbuf_addf(out, "%s%s", i ? ", " : title, list->items[i]);
}

static void summary_report(const struct translation *t)
{
	struct strbuf text = STRBUF_INIT;

	summary_add_list(&text, ": ", &t->summary->changes);
	summary_add_list(&text, "; without effect there: ", &t->summary->unused);
	if (text.len)
		diags_remark(t->reader->diags,
			     &(struct ypos){.source = &t->reader->compose->doc.source},
			     "translated from %s to %s%s",
			     t->from == t->to ? "the project's image"
					      : t->from->images[0],
			     t->to->images[0], strbuf_text(&text));
	strbuf_release(&text);
}

/* ---- the image of --image ---- */

static void service_set_image(struct service *s, const char *image)
{
	free(s->spec.image);
	s->spec.image = xstrdup(image);
	s->has_build = false;
}

/* Without any settings, Apache's images start a cluster of one node. */
static void replace_lone_image(struct compose_reader *r, struct service *s)
{
	const struct image_maker *to = image_maker_of(r->image);
	struct settings none = {0};

	if (service_is_excluded(s) || !settings_of_image(s, &none))
		return;
	if (to && makers_share_scripts(to, &maker_apache))
		service_set_image(s, r->image);
	else
		diags_report(
			r->diags, CODE_COMPOSE_UNSUPPORTED, s->at,
			"service '%s' has no settings, so '%s' cannot replace its image: write them into the file, or take apache/kafka",
			s->name, r->image);
	settings_release(&none);
}

/* A helper that shares the variables of a node gets the new image only if it has a node's image, too. */
static void replace_images(struct compose_reader *r, const struct text_list *helpers)
{
	struct compose *c = r->compose;
	struct text_list of_nodes = {0};

	for (size_t i = 0; i < c->n_services; i++)
		if (c->services[i].is_kafka &&
		    !text_list_has(helpers, c->services[i].name))
			text_list_add_once(&of_nodes, c->services[i].spec.image);
	for (size_t i = 0; i < c->n_services; i++) {
		struct service *s = &c->services[i];

		if (of_nodes.len == 0)
			replace_lone_image(r, s);
		else if (s->is_kafka && s->spec.image &&
			 text_list_has(&of_nodes, s->spec.image))
			service_set_image(s, r->image);
	}
	text_list_release(&of_nodes);
}

void translate_nodes(struct compose_reader *r)
{
	struct translation_summary summary = {0};
	struct translation last = {0};
	struct text_list helpers = {0};

	kafka_find_helpers(r->compose, &helpers);
	if (r->image)
		replace_images(r, &helpers);
	for (size_t i = 0; i < r->compose->n_services; i++) {
		struct translation t = {.reader = r,
					.service = &r->compose->services[i],
					.summary = &summary};

		if (t.service->is_kafka && !text_list_has(&helpers, t.service->name))
			translate_node(&t);
		if (t.from != t.to || (t.to && !last.to))
			last = t;
	}
	if (last.to && diags_count_errors(r->diags) == 0)
		summary_report(&last);
	text_list_release(&helpers);
	text_list_release(&summary.changes);
	text_list_release(&summary.unused);
}

/* ---- another image for a node that has data ---- */

/* NULL: there is none. */
static const char *next_image_obstacle(const struct service *s,
				       const struct settings *all,
				       const struct image_maker *from,
				       const struct image_maker *to)
{
	if (!makers_share_variables(from, to))
		return "it reads other variables";
	if (makers_share_scripts(from, to))
		return NULL;
	if (!service_env(s, "CLUSTER_ID", NULL))
		return "it needs CLUSTER_ID";
	if (all->file || service_has_command(s))
		return "the node's command or mounted settings are for the present image";
	return NULL;
}

int service_check_next_image(const struct service *s, const char *image, struct err *e)
{
	const struct image_maker *from = image_maker_of(s->spec.image),
				 *to = image_maker_of(image);
	struct settings all = {0};
	const char *why;

	if (!from || !to || from == to)
		return 0;
	settings_read(s, &all, NULL);
	why = next_image_obstacle(s, &all, from, to);
	settings_release(&all);
	if (!why)
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"a node of '%s' cannot restart with '%s': %s; start the cluster with an image of that vendor (--image)",
		s->spec.image, image, why);
}

void compose_check_next_image(const void *arg, const struct ynode *image, struct diags *d)
{
	const struct compose *c = arg;

	for (size_t i = 0; i < c->topology.len; i++) {
		struct err e = {0};

		if (service_check_next_image(
			    compose_service(c, c->topology.nodes[i].name), image->text,
			    &e) == 0)
			return;
		if (i + 1 == c->topology.len)
			diags_report(d, e.code, image, "%s", e.msg);
	}
}
