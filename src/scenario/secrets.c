#include "scenario/secrets.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "model/plan/request_id.h"
#include "model/plan/setup_values.h"
#include "yaml/secret_scan.h"

#include <ctype.h>
#include <strings.h>

/* Other keys take names, numbers and paths, which the analysis needs expanded. */
#define KEYS_OF_NAMES    "topics workloads hosts place"
#define KEYS_OF_SETTINGS "config client variables"
#define KEYS_OF_PROSE    "title about question note text en ru"
#define KEYS_OF_COMMANDS \
	"command commands maintenance program run undo url body contains engine_stop engine_kill engine_start"

struct scenario_scan {
	struct secret_scan scan;
	struct yaml_doc *doc;
	struct prose {
		struct ynode *node;
		const char *written;
	} * prose;
	size_t n_prose;
};

static bool has_variable(const char *text)
{
	for (; (text = strchr(text, '$')); text += text[1] == '$' ? 2 : 1)
		if (text[1] == '{' || text[1] == '_' || isalpha((unsigned char)text[1]))
			return true;
	return false;
}

static bool is_written_secret(const struct yentry *e)
{
	return e->key && ynode_is_scalar(e->value) && !ynode_is_null(e->value) &&
	       !written_setting_is_harmless(e->key->text, e->value->text);
}

static void scan_settings(struct scenario_scan *s, const struct ynode *map)
{
	yaml_foreach (e, map) {
		secret_scan_setting(&s->scan, e->key->text, e->value->text);
		if (is_written_secret(e))
			yaml_hide(s->doc, e->value);
	}
}

/* "X-Tenant-Id: 7": too short to be a credential, even a PIN. */
static bool is_small_number(const char *value)
{
	return *value && strlen(value) <= 3 && !value[strspn(value, "0123456789")];
}

/* "Bearer {{TOKEN}}" */
static bool header_is_from_setup(const char *value)
{
	static const char *const schemes[] = {"", "Bearer ", "Basic ", "Token "};

	for (size_t i = 0; i < ARRAY_LEN(schemes); i++)
		if (str_starts(value, schemes[i]) &&
		    text_is_setup_name(value + strlen(schemes[i])))
			return true;
	return false;
}

bool header_is_public(const char *name, const char *value)
{
	return !has_variable(value) &&
	       (is_small_number(value) || header_is_from_setup(value) ||
		strcasecmp(name, "Content-Type") == 0 ||
		strcasecmp(name, "Accept") == 0 || strcmp(name, "__TypeId__") == 0 ||
		strcmp(value, id_placeholder(ID_TEXT)) == 0 ||
		strcmp(value, id_placeholder(ID_UUID)) == 0 ||
		strcmp(value, id_placeholder(ID_NUMBER)) == 0);
}

static void scan_headers(struct scenario_scan *s, const struct ynode *map)
{
	yaml_foreach (e, map) {
		if (header_is_public(e->key->text, e->value->text))
			continue;
		secret_scan_setting(&s->scan, e->key->text, e->value->text);
		if (is_written_secret(e))
			yaml_hide(s->doc, e->value);
	}
}

static const char *url_path(const char *url)
{
	const char *scheme = strstr(url, "://");
	const char *host = scheme ? scheme + strlen("://") : url;

	return host + strcspn(host, "/?#");
}

/* Host and port are expanded, because the analysis finds the service by them. Caller frees. */
static char *url_to_show(const char *url, const char *written)
{
	struct http_target target;
	char *origin, *shown;

	if (http_target_parse(url, &target))
		return xstrdup(written);
	origin = xstrndup(url, (size_t)(url_path(url) - url));
	secret_add_public(origin);
	shown = xasprintf("%s%s", origin, url_path(written));
	if (http_target_parse(shown, &target) ||
	    (*url_path(url) && !*url_path(written))) {
		free(shown);
		shown = xasprintf("%s/" SECRET_MASK, origin);
	}
	free(origin);
	return shown;
}

static void scan_command(struct scenario_scan *s, const char *key, const char *written)
{
	char *text = has_variable(written) ? secret_scan_text(&s->scan, written) : NULL;
	char *shown;

	if (!text)
		return;
	shown = strcmp(key, "url") == 0 ? url_to_show(text, written) : xstrdup(written);
	secret_add(text, shown);
	free(shown);
	free(text);
}

static void scan_scalar(struct scenario_scan *s, const char *key, struct ynode *n,
			bool is_question)
{
	if (word_list_has(KEYS_OF_COMMANDS, key))
		scan_command(s, key, n->text);
	else if (!word_list_has(KEYS_OF_PROSE, key) &&
		 !(is_question && strcmp(key, "ask") == 0))
		secret_scan_public(&s->scan, n->text);
	else if (has_variable(n->text))
		*GROW(s->prose, s->n_prose) = (struct prose){n, n->text};
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than YAML_MAX_DEPTH */
static void scan_value(struct scenario_scan *s, const char *key, struct ynode *n,
		       bool is_question)
{
	if (ynode_is_scalar(n)) {
		scan_scalar(s, key, n, is_question);
		return;
	}
	if (ynode_is_map(n) && word_list_has(KEYS_OF_SETTINGS, key)) {
		scan_settings(s, n);
		return;
	}
	if (ynode_is_map(n) && strcmp(key, "headers") == 0) {
		scan_headers(s, n);
		return;
	}
	yaml_foreach (e, n) {
		const char *inner = e->key && strcmp(key, "commands") != 0 ? e->key->text
									   : key;

		secret_exempt(inner);
		scan_value(s, word_list_has(KEYS_OF_NAMES, key) ? "" : inner, e->value,
			   is_question || strcmp(key, "questions") == 0);
	}
}

/* After the scan, because a diagnostic shows the whole line. */
static void warn_of_passwords(const struct ynode *client, struct diags *d)
{
	yaml_foreach (e, client)
		if (is_written_secret(e) && !strchr(e->value->text, '$'))
			diags_report(d, CODE_CLIENT_SECRET, e->key,
				     "'%.60s' stands in this file for everybody to read: "
				     "'${NAME}' takes it from the environment",
				     e->key->text);
}

void scenario_expand(struct yaml_doc *doc, yaml_lookup_fn *lookup, void *arg,
		     struct diags *d)
{
	struct scenario_scan s = {.scan = {.lookup = lookup, .arg = arg}, .doc = doc};

	scan_value(&s, "", doc->root, false);
	warn_of_passwords(ynode_get(ynode_get(doc->root, "cluster"), "client"), d);
	yaml_interpolate(doc->root, lookup, arg, d);
	for (size_t i = 0; i < s.n_prose; i++)
		ynode_set_text(s.prose[i].node, s.prose[i].written);
	free(s.prose);
}
