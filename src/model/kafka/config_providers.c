#include "model/kafka/config_providers.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/properties.h"
#include "base/secret.h"
#include "base/str.h"

#include <regex.h>

enum { PROVIDED_MAX = 1024 * 1024, REFERENCES_MAX = 100 };

/* "${provider:path:key}" or "${provider:key}", and where it stands. */
struct provider_query {
	const struct pair_list *properties;
	const char *dir;
	const char *property;
	int count; /* of references so far */
	const char *provider, *path, *key;
};

static const char *provider_setting(const struct provider_query *q, const char *name)
{
	char *key = xasprintf("config.providers.%s.%s", q->provider, name);
	const char *value = pair_list_get(q->properties, key);

	free(key);
	return value;
}

/* ---- environment ---- */

static bool provider_allows_variable(const struct provider_query *q)
{
	const char *pattern = provider_setting(q, "param.allowlist.pattern");
	regmatch_t match;
	regex_t regex;
	bool is_allowed;

	if (!pattern)
		return true;
	if (regcomp(&regex, pattern, REG_EXTENDED) != 0)
		return false;
	is_allowed = regexec(&regex, q->key, 1, &match, 0) == 0 && match.rm_so == 0 &&
		     !q->key[match.rm_eo];
	regfree(&regex);
	return is_allowed;
}

static int provide_variable(const struct provider_query *q, struct strbuf *out,
			    struct err *e)
{
	const char *value = environment_get(q->key);

	if (!provider_allows_variable(q))
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"variable '%.60s' does not match the provider's allowlist.pattern, read as a POSIX expression: add it there",
			q->key);
	if (!value)
		return err_set(e, CODE_CLIENT_SECURITY,
			       "variable '%.60s' is not set: export it", q->key);
	strbuf_addstr(out, value);
	return 0;
}

/* ---- files ---- */

static bool provider_path_is_below(const char *path, const char *folder)
{
	char *real = realpath(path, NULL), *top = realpath(folder, NULL);
	bool is_below = real && top && str_starts(real, top) &&
			(!top[1] || !real[strlen(top)] || real[strlen(top)] == '/');

	free(real);
	free(top);
	return is_below;
}

static int provider_check_path(const struct provider_query *q, const char *path,
			       struct err *e)
{
	const char *allowed = provider_setting(q, "param.allowed.paths");
	struct text_list folders = {0};
	bool is_allowed;

	properties_split(allowed, &folders);
	is_allowed = folders.len == 0 || !file_exists(path); /* reading it tells why */
	for (size_t i = 0; i < folders.len && !is_allowed; i++)
		is_allowed = provider_path_is_below(path, folders.items[i]);
	text_list_release(&folders);
	return is_allowed
		       ? 0
		       : err_set(e, CODE_CLIENT_SECURITY,
				 "'%s' is outside the provider's allowed.paths: add its folder there",
				 path);
}

static int provide_property(const struct provider_query *q, struct strbuf *out,
			    struct err *e)
{
	char *path = path_join(q->dir, q->path);
	struct pair_list all = {0};
	int rc = provider_check_path(q, path, e) < 0 ? -1
						     : properties_load(path, &all, e);
	const char *value = pair_list_get(&all, q->key);

	if (value)
		strbuf_addstr(out, value);
	else if (rc == 0)
		rc = err_set(e, CODE_CLIENT_SECURITY,
			     "'%s' has no property '%.60s': add it there", path, q->key);
	pair_list_release(&all);
	free(path);
	return rc;
}

static int provide_file(const struct provider_query *q, struct strbuf *out, struct err *e)
{
	char *folder = path_join(q->dir, q->path), *path = path_join(folder, q->key);
	int rc = provider_check_path(q, path, e) < 0
			 ? -1
			 : file_read(path, PROVIDED_MAX, out, e);

	free(path);
	free(folder);
	return rc;
}

/* ---- references ---- */

static int provider_ask(const struct provider_query *q, struct strbuf *out, struct err *e)
{
	static const struct {
		const char *class_name;
		int (*provide)(const struct provider_query *q, struct strbuf *out,
			       struct err *e);
	} rows[] = {
		{"org.apache.kafka.common.config.provider.EnvVarConfigProvider",
		 provide_variable},
		{"org.apache.kafka.common.config.provider.FileConfigProvider",
		 provide_property},
		{"org.apache.kafka.common.config.provider.DirectoryConfigProvider",
		 provide_file},
	};
	const char *class_name = provider_setting(q, "class");

	for (size_t i = 0; class_name && i < ARRAY_LEN(rows); i++)
		if (strcmp(class_name, rows[i].class_name) == 0)
			return rows[i].provide(q, out, e);
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"config.providers.%.40s.class is none of Kafka's EnvVarConfigProvider, FileConfigProvider and DirectoryConfigProvider: use one of them",
		q->provider);
}

/* Cuts up what stands between the braces. False: it names no provider. */
static bool provider_query_parse(struct provider_query *q, char *text)
{
	char *first = strchr(text, ':'), *second = first ? strchr(first + 1, ':') : NULL;
	struct text_list names = {0};
	bool is_listed;

	if (!first)
		return false;
	*first = '\0';
	if (second)
		*second = '\0';
	q->provider = text;
	q->path = second ? first + 1 : "";
	q->key = (second ? second : first) + 1;
	properties_split(pair_list_get(q->properties, "config.providers"), &names);
	is_listed = text_list_has(&names, text);
	text_list_release(&names);
	return is_listed;
}

/* Appends what the `len` bytes "${...}" stand for. */
static int provider_expand_one(struct provider_query *q, const char *reference,
			       size_t len, struct strbuf *out, struct err *e)
{
	char *inside = xstrndup(reference + 2, len - 3);
	struct strbuf value = STRBUF_INIT;
	int rc = 0;

	if (provider_query_parse(q, inside))
		rc = provider_ask(q, &value, e);
	else
		strbuf_add(out, reference, len);
	secret_add_setting(q->property, strbuf_text(&value));
	strbuf_addstr(out, strbuf_text(&value));
	strbuf_release(&value);
	free(inside);
	return rc;
}

static int provider_expand(struct provider_query *q, const char *text, struct strbuf *out,
			   struct err *e)
{
	for (;;) {
		const char *begin = strstr(text, "${"),
			   *end = begin ? strchr(begin, '}') : NULL;

		if (!end)
			break;
		if (++q->count > REFERENCES_MAX)
			return err_set(
				e, CODE_FILE_SIZE,
				"there are more than %d references to config providers",
				REFERENCES_MAX);
		strbuf_add(out, text, (size_t)(begin - text));
		text = end + 1;
		if (provider_expand_one(q, begin, (size_t)(text - begin), out, e) < 0)
			return -1;
	}
	strbuf_addstr(out, text);
	/* Kafka trims values, and so the end of a file's last line. */
	while (out->len > 0 && (unsigned char)out->buf[out->len - 1] <= ' ')
		out->buf[--out->len] = '\0';
	return 0;
}

int config_providers_resolve(struct pair_list *properties, const char *dir, struct err *e)
{
	struct provider_query q = {.properties = properties, .dir = dir};
	int rc = 0;

	if (!pair_list_get(properties, "config.providers"))
		return 0;
	for (size_t i = 0; i < properties->len && rc == 0; i++) {
		const struct text_pair *p = &properties->items[i];
		struct strbuf value = STRBUF_INIT;

		if (!str_starts(p->key, "ssl.") && !str_starts(p->key, "sasl.") &&
		    strcmp(p->key, "security.protocol") != 0)
			continue;
		q.property = p->key;
		if (provider_expand(&q, p->value, &value, e) < 0)
			rc = err_wrap(e, "%s", p->key);
		else
			pair_list_set(properties, p->key, strbuf_text(&value));
		strbuf_release(&value);
	}
	return rc;
}
