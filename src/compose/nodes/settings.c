#include "compose/nodes/settings.h"

#include <ctype.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/properties.h"
#include "base/str.h"
#include "base/utf8.h"
#include "compose/nodes/image_variables.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/settings_file.h"
#include "compose/service_files.h"
#include "model/cluster/setting_names.h"
#include "model/kafka/image_maker.h"

/* ---- names of settings ---- */

/* Two underscores stand for one, three for a hyphen. */
static const char marks[] = "._-";

static const char *const prefixes[] = {"KAFKA_CFG_", "KAFKA_PROP_", "KAFKA_"};

static char setting_lower(char c)
{
	return (char)tolower((unsigned char)c);
}

static char setting_upper(char c)
{
	return (char)toupper((unsigned char)c);
}

char *setting_key(const char *variable)
{
	struct strbuf key = STRBUF_INIT;
	size_t i = 0;

	while (i < ARRAY_LEN(prefixes) && !str_starts(variable, prefixes[i]))
		i++;
	if (i == ARRAY_LEN(prefixes))
		return NULL;
	variable += strlen(prefixes[i]);
	while (*variable) {
		size_t run = strspn(variable, "_");

		if (run == 0) {
			strbuf_addch(&key, setting_lower(*variable++));
			continue;
		}
		run = run > strlen(marks) ? strlen(marks) : run;
		strbuf_addch(&key, marks[run - 1]);
		variable += run;
	}
	return strbuf_detach(&key);
}

char *setting_variable(const char *prefix, const char *key)
{
	struct strbuf name = STRBUF_INIT;

	strbuf_addstr(&name, prefix);
	for (; *key; key++) {
		const char *mark = strchr(marks, *key);

		if (!mark)
			strbuf_addch(&name, setting_upper(*key));
		for (const char *m = marks; mark && m <= mark; m++)
			strbuf_addch(&name, '_');
	}
	return strbuf_detach(&name);
}

char *settings_name(const struct settings *s, const char *key)
{
	const struct kafka_setting *example = settings_find(s, "process.roles");

	if (!example && s->len > 0)
		example = &s->items[0];
	if (example && example->form == SETTING_PROPERTY)
		return xstrdup(key);
	return setting_variable(example && example->form == SETTING_CFG_VARIABLE
					? maker_bitnami.prefix
					: maker_apache.prefix,
				key);
}

const struct kafka_setting *settings_find(const struct settings *s, const char *key)
{
	for (size_t i = 0; i < s->len; i++)
		if (strcmp(s->items[i].key, key) == 0)
			return &s->items[i];
	return NULL;
}

/* Replaces an earlier value. An empty text has no effect, and NULL is returned. */
static struct kafka_setting *settings_set(struct settings *out, const char *key,
					  const char *value, enum setting_form form,
					  const struct ynode *at)
{
	struct kafka_setting *found = NULL;

	if (!*value)
		return NULL;
	for (size_t i = 0; i < out->len && !found; i++)
		if (strcmp(out->items[i].key, key) == 0)
			found = &out->items[i];
	if (!found) {
		found = GROW(out->items, out->len);
		found->key = xstrdup(key);
	}
	free(found->value);
	free(found->missing);
	free(found->place);
	found->value = xstrdup(value);
	found->missing = NULL;
	found->is_computed = false;
	found->place = NULL;
	found->form = form;
	found->at = at;
	return found;
}

void settings_add_default(struct settings *s, const char *key, const char *value)
{
	if (!settings_find(s, key))
		(void)settings_set(s, key, value, SETTING_VARIABLE, NULL);
}

/* ---- settings of images ---- */

bool settings_image_is_known(const struct service *s)
{
	return image_maker_of(s->spec.image) != NULL;
}

typedef const char *default_setting[2];

static void add_defaults(struct settings *out, const default_setting *rows, size_t n)
{
	for (size_t i = 0; i < n; i++)
		settings_add_default(out, rows[i][0], rows[i][1]);
}

/* Confluent's image for one node, which also takes the settings of a cluster. */
static const default_setting confluent_local[] = {
	{"node.id", "1"},
	{"process.roles", "broker,controller"},
	{"controller.quorum.voters", "1@localhost:29093"},
	{"controller.listener.names", "CONTROLLER"},
	{"inter.broker.listener.name", "PLAINTEXT"},
	{"listeners", "PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,"
		      "PLAINTEXT_HOST://0.0.0.0:9092"},
	{"advertised.listeners",
	 "PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092"},
	{"listener.security.protocol.map",
	 "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT"},
};

/* Custom images put variables over the files of Kafka. */
static void add_defaults_of_kafka(struct settings *out)
{
	const char *roles = settings_get(out, "process.roles", NULL);
	bool broker = roles && names_has(roles, "broker");
	bool controller = roles && names_has(roles, "controller");

	settings_add_default(out, "controller.listener.names", "CONTROLLER");
	if (controller && !settings_find(out, "listeners"))
		settings_add_default(out, "listeners",
				     broker ? "PLAINTEXT://:9092,CONTROLLER://:9093"
					    : "CONTROLLER://:9093");
}

static void add_defaults_of_bitnami(struct settings *out)
{
	settings_add_default(out, "controller.listener.names", "CONTROLLER");
	for (size_t i = 0; !out->file && maker_defaults[i].key; i++)
		settings_add_default(out, maker_defaults[i].key,
				     maker_defaults[i].of_bitnami);
}

/* A custom image may have the roles in a file of its own. Then the voters and the listeners show them. */
static void add_implied_roles(struct settings *out)
{
	const char *id = settings_get(out, "node.id", nullptr);
	const char *quorum = settings_get(out, "controller.quorum.voters", nullptr);
	const char *bound = settings_get(out, "listeners", nullptr);
	SCOPED(voters_release) struct voters voters = {};
	bool is_voter = false;
	int64_t own;

	if (!id || !str_to_int(id, &own) || !quorum || !bound ||
	    !voters_parse(quorum, &voters) || settings_find(out, "zookeeper.connect"))
		return;
	for (size_t i = 0; i < voters.len; i++)
		is_voter |= voters.items[i].id == own;
	if (is_voter)
		settings_add_default(out, "process.roles",
				     strchr(bound, ',') ? "broker,controller"
							: "controller");
	else
		settings_add_default(out, "process.roles", "broker");
}

/* Adds what the image sets by itself when the user does not. */
static void settings_image_defaults(const struct service *s, struct settings *out)
{
	if (!settings_are_whole(s, out))
		add_implied_roles(out);
	if (image_is(s->spec.image, "confluentinc/confluent-local"))
		add_defaults(out, confluent_local, ARRAY_LEN(confluent_local));
	else if (image_maker_of(s->spec.image) == &maker_bitnami &&
		 settings_find(out, "process.roles"))
		add_defaults_of_bitnami(out);
	else if (settings_find(out, "process.roles") && !settings_are_whole(s, out))
		add_defaults_of_kafka(out);
}

bool settings_are_whole(const struct service *s, const struct settings *all)
{
	return all->file || settings_image_is_known(s);
}

/* Is it apache/kafka, or built by kchaos instead of it, and started with the command of the image? */
static bool is_plain_apache(const struct service *s)
{
	const struct image_maker *maker = image_maker_of(s->spec.image);
	const struct text_list *cmd = &s->spec.cmd;

	if (s->map ? cmd->len + s->spec.entrypoint.len > 0
		   : cmd->len != 1 || strcmp(cmd->items[0], maker_apache.start) != 0)
		return false;
	return maker == &maker_apache || maker == &maker_native;
}

bool settings_of_image(const struct service *s, struct settings *out)
{
	static const default_setting single[] = {
		{"node.id", "1"},
		{"process.roles", "broker,controller"},
		{"controller.quorum.voters", "1@localhost:9093"},
		{"controller.listener.names", "CONTROLLER"},
		{"listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"},
		{"advertised.listeners",
		 "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"},
	};

	if (out->len > 0 || !is_plain_apache(s))
		return false;
	add_defaults(out, single, ARRAY_LEN(single));
	return true;
}

/* ---- the settings of a service ---- */

/* Where settings come from, while they are read. */
struct settings_reader {
	const struct service *service;
	struct settings *out;
	struct diags *diags;
	size_t line;    /* of the file; the settings come in its order */
	bool is_marked; /* the file has a byte-order mark */
};

const char *settings_get(const struct settings *s, const char *key,
			 const struct ynode **out_at)
{
	const struct kafka_setting *found = settings_find(s, key);

	if (!found || found->missing)
		return NULL;
	if (out_at && found->at)
		*out_at = found->at;
	return found->value;
}

void settings_release(struct settings *s)
{
	for (size_t i = 0; i < s->len; i++) {
		free(s->items[i].key);
		free(s->items[i].value);
		free(s->items[i].missing);
		free(s->items[i].place);
	}
	free(s->items);
	source_release(s->file);
	free(s->file);
	*s = (struct settings){0};
}

/* nullptr: the image is unknown, or the variables are written for another one, and have yet to be translated. */
static const struct image_maker *service_maker_of_variables(const struct service *s)
{
	const struct image_maker *maker = image_maker_of(s->spec.image);
	SCOPED(text_free)
	char *roles = maker ? setting_variable(maker->prefix, "process.roles") : nullptr;

	return roles && service_env(s, roles, nullptr) ? maker : nullptr;
}

/* The images write each variable into a properties file, so backslashes are read as there. */
static void read_variables(const struct service *s, struct settings *out)
{
	const struct image_maker *maker = service_maker_of_variables(s);

	for (size_t i = 0; i < s->n_env; i++) {
		const struct env_var *v = &s->env[i];
		SCOPED(text_free) char *key = setting_key(v->key);
		SCOPED(text_free)
		char *value = strchr(v->value, '\\') && !strchr(v->value, '\n')
				      ? properties_unescape(v->value)
				      : xstrdup(v->value);

		if (key && (!maker || maker_reads_variable(maker, v->key) ||
			    !setting_is_of_nodes(key)))
			(void)settings_set(out, key, value,
					   str_starts(v->key, "KAFKA_CFG_")
						   ? SETTING_CFG_VARIABLE
						   : SETTING_VARIABLE,
					   v->at);
	}
}

void settings_set_by_command(struct settings *out, const struct service *s,
			     const char *key, const char *value)
{
	const struct ynode *at = ynode_get(s->map,
					   s->spec.cmd.len ? "command" : "entrypoint");
	struct kafka_setting *set = settings_set(out, key, value, SETTING_PROPERTY, at);

	if (set)
		set->is_computed = strchr(value, '$') != NULL;
}

static void read_overrides(const struct service *s, struct settings *out)
{
	static const char option[] = "--override";
	SCOPED(text_list_release) struct text_list words = {0};

	start_command_words(s, &words);
	for (size_t i = 0; i < words.len; i++) {
		const char *pair = words.items[i], *equals;
		SCOPED(text_free) char *key = nullptr;

		if (strcmp(pair, option) == 0 && i + 1 < words.len)
			pair = words.items[++i];
		else if (str_starts(pair, "--override="))
			pair += sizeof(option);
		else
			continue;
		equals = strchr(pair, '=');
		if (!equals)
			continue;
		key = xstrndup(pair, (size_t)(equals - pair));
		settings_set_by_command(out, s, key, equals + 1);
	}
}

/* Where a value stands in the properties file, as a node of a tree: what diagnostics point at. */
static struct ynode *make_place(struct settings_reader *r, const struct property *p)
{
	const struct source *file = r->out->file;
	struct ynode *place = xcalloc(1, sizeof(*place));
	size_t begin = *p->value ? p->value_offset : p->key_offset;

	while (r->line < file->n_lines && file->lines[r->line] <= begin)
		r->line++;
	place->pos = (struct ypos){.source = file, .line = r->line};
	place->pos.col = 1 + utf8_count(file->text + file->lines[r->line - 1],
					begin - file->lines[r->line - 1]);
	place->pos.len = utf8_count(file->text + begin, p->end_offset - begin);
	place->text = "";
	return place;
}

static void read_property(void *arg, const struct property *p)
{
	struct settings_reader *r = arg;
	char *missing = NULL;
	char *value = placeholders_fill(r->service, p->value, &missing);
	struct kafka_setting *found = settings_set(
		r->out, p->key, value ? value : p->value, SETTING_PROPERTY, NULL);

	if (found)
		found->missing = missing;
	else
		free(missing);
	free(value);
	if (!found || !r->service->map)
		return;
	found->place = make_place(r, p);
	found->at = found->place;
	if (r->is_marked && p->key_offset == 0)
		diags_report(
			r->diags, CODE_NO_TEXT, found->at,
			"the file has a byte-order mark, so Kafka does not see '%s' in "
			"its first line: save it as UTF-8 without the mark",
			p->key);
}

/* As short as the other paths in messages: without the folder that kchaos was started in. */
static char *shown_path(const struct service *s, const char *path)
{
	char *source = service_file_source(s, path), *here = getcwd(NULL, 0);
	size_t n = here ? strlen(here) : 0;
	char *shown = xstrdup(source ? source : path);

	if (source && n > 1 && str_starts(source, here) && source[n] == '/') {
		free(shown);
		shown = xstrdup(source + n + 1);
	}
	free(here);
	free(source);
	return shown;
}

static void settings_read_text(struct settings_reader *r, const char *shown,
			       struct strbuf *text)
{
	enum text_mark encoding = utf8_from_marked(text);
	struct source *file = xcalloc(1, sizeof(*file));

	source_init(file, shown, strbuf_text(text), text->len);
	r->out->file = file;
	r->line = 1;
	r->is_marked = encoding == TEXT_WITH_MARK;
	if (encoding == TEXT_UTF16 && r->service->map)
		diags_report_at(
			r->diags, CODE_NO_TEXT, &(struct ypos){.source = file},
			"the file is UTF-16, which Kafka cannot read: save it as UTF-8 "
			"without a byte-order mark");
	if (!properties_each(strbuf_text(text), read_property, r))
		diags_report(r->diags, CODE_SETTINGS_UNSEEN, r->service->at,
			     "service '%s': '%s' has more than %d settings; the rest is "
			     "not looked at",
			     r->service->name, shown, (int)PROPERTIES_MAX);
}

static void settings_read_file(struct settings_reader *r, const char *path)
{
	SCOPED(text_free) char *shown = shown_path(r->service, path);
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err e = {0};

	if (!service_has_file(r->service, path))
		diags_report(r->diags, CODE_SETTINGS_UNSEEN, r->service->at,
			     "service '%s' mounts '%s', which is no file here",
			     r->service->name, shown);
	else if (service_file_read(r->service, path, &text, &e) < 0)
		diags_report(r->diags, CODE_SETTINGS_UNSEEN, r->service->at,
			     "service '%s': %s", r->service->name, e.msg);
	else
		settings_read_text(r, shown, &text);
}

void settings_read(const struct service *s, struct settings *out, struct diags *d)
{
	struct settings_reader r = {.service = s, .out = out, .diags = d};
	SCOPED(settings_file_release) struct settings_file file = {};

	settings_file_find(s, &file);
	if (file.path && !file.beats_variables)
		settings_read_file(&r, file.path);
	read_variables(s, out);
	if (file.path && file.beats_variables)
		settings_read_file(&r, file.path);
	if (file.others && !settings_find(out, "process.roles"))
		diags_report(d, CODE_SETTINGS_UNSEEN, s->at,
			     "service '%s' mounts several files with process.roles (%s): "
			     "name the one that Kafka is to read in 'command'",
			     s->name, file.others);
	read_overrides(s, out);
	settings_image_defaults(s, out);
}

struct env_var *service_setting(struct service *s, const char *setting)
{
	for (size_t i = 0; i < s->n_env; i++) {
		char *key = setting_key(s->env[i].key);
		bool is_it = key && strcmp(key, setting) == 0;

		free(key);
		if (is_it)
			return &s->env[i];
	}
	return NULL;
}
