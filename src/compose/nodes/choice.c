#include "compose/nodes/choice.h"

#include "compose/nodes/listeners.h"
#include "compose/nodes/mentions.h"

bool server_is_chosen(const struct survey *s, const char *named,
		      const struct surveyed *it)
{
	if (!named || !it->server.service)
		return it->server.service != NULL;
	survey_foreach (other, s)
		if (other->group == it->group && names_has(named, other->service->name))
			return true;
	return false;
}

static bool is_first_broker(const struct survey *s, const struct surveyed *it)
{
	for (const struct surveyed *other = s->at; other < it; other++)
		if (other->group == it->group && surveyed_is_broker(other))
			return false;
	return surveyed_is_broker(it);
}

size_t choice_list_clusters(const struct survey *s, struct strbuf *out)
{
	size_t n = 0;

	survey_foreach (it, s)
		if (is_first_broker(s, it))
			strbuf_addf(out, "%s'--kafka %s'", n++ ? " or " : "",
				    it->service->name);
	return n;
}

static bool choice_check_name(const struct survey *s, const char *name,
			      const struct ynode *at, struct diags *d)
{
	const char *why = "is no service of this file: give the name under 'services'";

	survey_foreach (it, s)
		if (strcmp(it->service->name, name) == 0)
			why = it->service->is_off ? "is not started: add its '--profile'"
						  : NULL;
	if (why)
		diags_report(d, CODE_NOT_REPLACEABLE, at,
			     "'%s' is named as the Kafka, and %s", name, why);
	return !why;
}

/* The service that others expect at Kafka's port. */
static const char *likely_broker(const struct survey *s)
{
	survey_foreach (it, s)
		survey_foreach (client, s)
			if (text_names_address(client->text, it->service->name,
					       KAFKA_USUAL_PORT))
				return it->service->name;
	return "SERVICE";
}

static void refuse_without_broker(const struct survey *s, const struct ynode *at,
				  struct diags *d)
{
	survey_foreach (it, s) {
		const struct yentry *profile = ynode_first(
			ynode_get(it->service->map, "profiles"));
		enum old_kind kind = profile && it->service->is_off
					     ? old_kind_of(it->service)
					     : OLD_NONE;

		if (kind == OLD_NONE || kind == OLD_ZOOKEEPER)
			continue;
		diags_report(
			d, CODE_NOT_REPLACEABLE, profile->value,
			"the broker '%s' runs only with a profile: add '--profile %s'",
			it->service->name, profile->value->text);
		return;
	}
	diags_report(
		d, CODE_NOT_REPLACEABLE, at,
		"no service runs a Kafka broker, by its image or its listeners: if one does, name it with '--kafka %s'",
		likely_broker(s));
}

bool choice_check(const struct survey *s, const char *named, const struct ynode *at,
		  struct diags *d)
{
	struct strbuf options = STRBUF_INIT;
	size_t clusters = named ? 1 : choice_list_clusters(s, &options);
	bool is_fine = clusters <= 1, has_broker = false;
	char *name;

	if (!is_fine)
		diags_report(
			d, CODE_NOT_REPLACEABLE, at,
			"the file has %s clusters, and kchaos tests one while the rest runs as it is: add %s",
			clusters == 2 ? "two" : "several", strbuf_text(&options));
	strbuf_release(&options);
	for (const char *list = named; list && (name = names_next(&list)); free(name))
		is_fine &= choice_check_name(s, name, at, d);
	survey_foreach (it, s)
		has_broker |= surveyed_is_broker(it) && server_is_chosen(s, named, it);
	if (is_fine && !has_broker)
		refuse_without_broker(s, at, d);
	return is_fine && has_broker;
}
