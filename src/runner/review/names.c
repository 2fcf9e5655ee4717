/* names.c - settings that have no effect: by their name, by their prefix, or on this kind of node. */
#include "base/secret.h"
#include "base/str.h"
#include "compose/nodes/image_variables.h"
#include "model/cluster/setting_names.h"
#include "model/run/peculiar_setup.h"
#include "runner/review/reviewer.h"

struct ignored_setting {
	/* as written */
	const char *name, *value;
	const struct ynode *at;
	/* as a key of Kafka, and the one that was meant */
	const char *key, *meant;
};

/* The value of "retention.days" does not suit "retention.ms". */
static bool keys_share_unit(const char *a, const char *b)
{
	const char *unit = strrchr(b, '.');

	if (!unit || !(str_is(unit, ".ms") || str_is(unit, ".minutes") ||
		       str_is(unit, ".hours") || str_is(unit, ".bytes")))
		return true;
	return str_ends(a, unit);
}

static void names_report(struct reviewer *r, const struct kafka_node *n,
			 const struct ignored_setting *x, const char *who)
{
	const char *in_effect = kafka_node_setting(n, x->meant, nullptr);
	SCOPED(text_free) char *shown = secret_shown_setting(x->meant, x->value);
	SCOPED(text_free) char *name = node_spell_name(n, x->meant);
	struct draft_finding draft = {.rule = REVIEW_IGNORED_SETTING, .at = x->at};

	if (in_effect && setting_values_equal(in_effect, x->value))
		return;
	draft.fix = keys_share_unit(x->key, x->meant)
			    ? node_spell_fix(n, x->meant, "%s", shown)
			    : xasprintf("use %s", name);
	review_report(r, draft, "%s ignores %s, so %s %s", who, x->name, x->meant,
		      in_effect && node_written_at(n, x->meant)
			      ? "has the value of another line"
			      : "keeps its default");
}

/* A start script or a mounted file may take any variable. */
static bool node_uses_variable(const struct kafka_node *n, const char *name)
{
	const struct container_spec *spec = &n->service->spec;

	return words_mention(&spec->cmd, name) ||
	       words_mention(&spec->entrypoint, name) ||
	       (n->settings.file && strstr(n->settings.file->text, name));
}

static void names_check_variable(struct reviewer *r, const struct kafka_node *n,
				 const struct env_var *v)
{
	const struct image_maker *maker = image_maker_of(n->service->spec.image);
	SCOPED(text_free)
	char *prefixed = xasprintf("%s%s", str_starts(v->key, "KAFKA_") ? "" : "KAFKA_",
				   v->key);
	SCOPED(text_free) char *key = setting_key(prefixed);
	struct ignored_setting x = {v->key, v->value, v->at, key, key};

	if (!*v->value || node_uses_variable(n, v->key))
		return;
	if (maker && !maker_reads_variable(maker, v->key)) {
		if (setting_is_of_nodes(key) && !service_has_command(n->service))
			names_report(r, n, &x, "the image");
	} else if (str_starts(v->key, "KAFKA_") &&
		   (x.meant = setting_meant_of_nodes(key))) {
		names_report(r, n, &x, "Kafka");
	}
}

static void names_check_property(struct reviewer *r, const struct kafka_node *n,
				 const struct kafka_setting *s)
{
	const struct ignored_setting x = {s->key, s->value, s->at, s->key,
					  setting_meant_of_nodes(s->key)};

	if (s->form == SETTING_PROPERTY && x.meant)
		names_report(r, n, &x, "Kafka");
}

static void names_check_role(struct reviewer *r, enum setting_id id)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];
	SCOPED(ids_release) struct ids nodes = {};
	SCOPED(text_free)
	char *assignment = setting_on_wrong_role(&r->settings, &r->compose->topology, id,
						 SOURCE_DEFAULT, &nodes);
	const char *role = row->role == ROLE_CONTROLLER ? "controllers" : "brokers";

	for (size_t i = 0; i < nodes.len; i++) {
		const struct kafka_node *n = node_set_find(&r->set, nodes.id[i]);

		review_report(r,
			      (struct draft_finding){
				      .rule = REVIEW_IGNORED_SETTING,
				      .at = kafka_node_place(n, row->key),
				      .fix = xasprintf("set it on the %s", role)},
			      "only %s use %s, so it has no effect here", role,
			      assignment);
	}
}

void review_names(struct reviewer *r)
{
	bool is_whole = true;

	FOR_EACH_NODE (n, r) {
		for (size_t i = 0; i < n->service->n_env; i++)
			names_check_variable(r, n, &n->service->env[i]);
		for (size_t i = 0; i < n->settings.len; i++)
			names_check_property(r, n, &n->settings.items[i]);
		is_whole &= settings_are_whole(n->service, &n->settings);
	}
	for (enum setting_id id = 0; is_whole && id < SETTINGS_WITH_KEY; id++)
		names_check_role(r, id);
}
