/* services.c - the settings in which the services of the runs' Compose files differ. */
#include "runner/report/compare/parts.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/params.h"
#include "base/secret.h"
#include "runner/record/compose_copies.h"

static const char *const service_keys[] = {"image", "entrypoint", "command"};

/* A variable with the name of a key must not take its place. */
static void service_add_variable(const char *name, const char *value, struct params *out)
{
	bool is_key = false;
	SCOPED(text_free) char *shown = nullptr;

	for (size_t i = 0; i < ARRAY_LEN(service_keys); i++)
		is_key |= strcmp(name, service_keys[i]) == 0;
	shown = xasprintf("%s%s", is_key ? VARIABLE_PREFIX : "", name);
	params_set(out, shown, value, 0);
}

/* As written: variables of the file are compared by themselves. */
static void service_list_settings(const struct ynode *service, struct params *out)
{
	SCOPED(params_release) struct params variables = {};

	for (size_t i = 0; i < ARRAY_LEN(service_keys); i++) {
		const struct ynode *value = ynode_get(service, service_keys[i]);
		SCOPED(strbuf_release) struct strbuf words = STRBUF_INIT;

		yaml_foreach (word, value)
			strbuf_addf(&words, "%s%s", words.len ? " " : "",
				    word->value->text);
		if (value)
			params_set(out, service_keys[i],
				   words.len ? strbuf_text(&words) : value->text, 0);
	}
	copied_service_environment(service, &variables);
	for (size_t i = 0; i < variables.len; i++)
		service_add_variable(variables.item[i].name, variables.item[i].text, out);
}

/* Later files win. False: none has this service. */
static bool compose_copies_read(const struct compose_copies *c, const char *name,
				struct params *out)
{
	bool is_there = false;

	for (size_t i = 0; i < c->n_services; i++) {
		const struct ynode *service = ynode_get(c->services[i], name);

		is_there |= service != NULL;
		service_list_settings(service, out);
	}
	return is_there;
}

/* One row for all services with the same change. The copy in a run of an earlier release may have secrets. */
static void compare_add_change(struct comparison *c, const char *service, const char *key,
			       const struct params *of_runs)
{
	struct compared_setting s = {.of = xcalloc(c->len, sizeof(*s.of))};
	bool is_harmless = true;

	for (size_t i = 0; i < c->len; i++) {
		s.of[i] = xstrdup_or_null(params_text(&of_runs[i], key, NULL));
		is_harmless &= !s.of[i] || strcmp(key, "image") == 0 ||
			       value_is_harmless(key, s.of[i]);
	}
	if (compared_setting_is_same(&s, c->len)) {
		compared_setting_release(&s, c->len);
		return;
	}
	for (size_t i = 0; !is_harmless && i < c->len; i++)
		if (s.of[i]) {
			free(s.of[i]);
			s.of[i] = xstrdup(SECRET_MASK);
		}
	for (struct compared_setting *old = c->settings;
	     old && old < c->settings + c->n_settings; old++) {
		const char *colon = strstr(old->what, ": ");
		bool is_same = strcmp(colon + 2, key) == 0;

		for (size_t i = 0; is_same && i < c->len; i++)
			is_same = old->of[i] && s.of[i] ? strcmp(old->of[i], s.of[i]) == 0
							: old->of[i] == s.of[i];
		if (is_same) {
			s.what = old->what;
			old->what = xasprintf("%.*s, %s%s", (int)(colon - s.what), s.what,
					      service, colon);
			compared_setting_release(&s, c->len);
			return;
		}
	}
	s.what = xasprintf("service %s: %s", service, key);
	*GROW(c->settings, c->n_settings) = s;
}

/* Only if all runs have it: else each of its settings would differ. */
static void compare_service(struct comparison *c, const struct compose_copies *copies,
			    const char *name)
{
	struct params *of_runs = xcalloc(c->len, sizeof(*of_runs)), keys = {0};
	bool is_shared = true;

	for (size_t i = 0; i < c->len; i++) {
		is_shared &= compose_copies_read(&copies[i], name, &of_runs[i]);
		for (size_t k = 0; k < of_runs[i].len; k++)
			params_set(&keys, of_runs[i].item[k].name, "", 0);
	}
	for (size_t k = 0; is_shared && k < keys.len; k++)
		compare_add_change(c, name, keys.item[k].name, of_runs);
	for (size_t i = 0; i < c->len; i++)
		params_release(&of_runs[i]);
	params_release(&keys);
	free(of_runs);
}

void compare_services(struct comparison *c)
{
	struct compose_copies *copies = xcalloc(c->len, sizeof(*copies));
	SCOPED(text_list_release) struct text_list names = {0};

	for (size_t i = 0; i < c->len; i++)
		compose_copies_load(&copies[i], c->runs[i].run.dir, COMPOSE_COPIES_MAX);
	for (size_t i = 0; i < copies->n_services; i++)
		yaml_foreach (service, copies->services[i])
			if (service->key && !text_list_has(&names, service->key->text)) {
				text_list_add(&names, service->key->text);
				compare_service(c, copies, service->key->text);
			}
	for (size_t i = 0; i < c->len; i++)
		compose_copies_release(&copies[i]);
	free(copies);
}
