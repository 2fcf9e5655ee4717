#include "cli/open/peculiar_files.h"

#include "base/str.h"
#include "compose/nodes/container_habits.h"
#include "compose/nodes/settings.h"
#include "model/run/effective_settings.h"
#include "model/run/peculiar_setup.h"
#include "runner/analyse/cluster/peculiarities.h"

static void peculiar_warn(struct diags *out, const struct service *s, struct message text,
			  struct message fix)
{
	diags_report(out, CODE_WARNING, s ? s->at : NULL, "%s; %s", text.en, fix.en);
}

/* One warning for all nodes that fit. */
static void peculiar_warn_of_nodes(const struct compose *c,
				   bool (*fits)(const struct service *s),
				   enum msg_id text, enum msg_id fix, struct diags *out)
{
	SCOPED(text_list_release) struct text_list names = {0};

	for (size_t i = 0; i < c->topology.len; i++) {
		const struct service *s = compose_service(c, c->topology.nodes[i].name);

		if (s && fits(s))
			text_list_add(&names, s->name);
	}
	if (names.len)
		peculiar_warn(out, compose_service(c, names.items[0]),
			      MESSAGE_OF(text, message_of_names(&names)),
			      message_make(fix, NULL));
}

static bool files_show_all_settings(const struct compose *c)
{
	bool is_whole = true;

	for (size_t i = 0; is_whole && i < c->topology.len; i++) {
		const struct service *s = compose_service(c, c->topology.nodes[i].name);
		SCOPED(settings_release) struct settings all = {0};

		if (!s)
			return false;
		settings_read(s, &all, NULL);
		is_whole = settings_are_whole(s, &all);
	}
	return is_whole;
}

static void peculiar_warn_of_roles(const struct compose *c, struct diags *out)
{
	const struct topology *t = &c->topology;
	SCOPED(effective_settings_release) struct effective_settings all = {0};

	effective_settings_add_setups(&all, t);
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++) {
		SCOPED(peculiarity_release)
		struct peculiarity p = peculiarity_of_written_setting(&all, t, id);

		if (p.nodes.len)
			peculiar_warn(out,
				      compose_service(c, topology_name(t, p.nodes.id[0])),
				      p.text, p.fix);
	}
}

static bool service_names_dns(const struct service *s)
{
	return s->spec.dns.len > 0;
}

static bool action_makes_container(const struct action_plan *a)
{
	bool changes = params_text(&a->params, "image", NULL) ||
		       params_num(&a->params, "new_address", 0);

	for (size_t i = 0; i < a->params.len; i++)
		changes |= action_config_key(&a->params.item[i]) != NULL;
	return changes && str_ends(a->kind, "restart");
}

void peculiar_files_diagnose(const struct compose *c, const struct plan *plan,
			     struct diags *out)
{
	peculiar_warn_of_nodes(c, service_starts_without_exec, MSG_PECULIAR_FILE_EXEC,
			       MSG_PECULIAR_SIGTERM_FIX, out);
	if (files_show_all_settings(c))
		peculiar_warn_of_roles(c, out);
	if (plan_first_action(plan, action_makes_container))
		peculiar_warn_of_nodes(c, service_lacks_data_volume,
				       MSG_PECULIAR_FILE_VOLUME, MSG_PECULIAR_VOLUME_FIX,
				       out);
	peculiar_warn_of_nodes(c, service_names_dns, MSG_PECULIAR_FILE_DNS,
			       MSG_PECULIAR_FILE_DNS_FIX, out);
}
