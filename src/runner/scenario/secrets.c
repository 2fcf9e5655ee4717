#include "runner/scenario/secrets.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/yaml/rewrite.h"
#include "base/yaml/secret_scan.h"
#include "runner/scenario/texts.h"

struct scenario_scan {
	struct secret_scan scan;
	struct yaml_doc *doc;
	struct prose {
		struct ynode *node;
		char *written;
	} * prose;
	size_t n_prose;
};

static bool is_written_secret(const char *key, const struct ynode *n)
{
	return ynode_is_scalar(n) && !ynode_is_null(n) &&
	       !written_setting_is_harmless(key, n->text);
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
	char *text = secret_scan_text(&s->scan, written), *shown;

	secret_add_text(written); /* it may have defaults */
	if (!text)
		return;
	if (!text_has_variable(written))
		shown = xstrdup(text);
	else if (strcmp(key, "url") == 0)
		shown = url_to_show(text, written);
	else
		shown = xstrdup(written);
	secret_add_typed(text, shown);
	free(shown);
	free(text);
}

static void scan_text(void *arg, enum text_kind kind, const char *key, struct ynode *n)
{
	struct scenario_scan *s = arg;

	switch (kind) {
	case TEXT_KEY: secret_exempt(key); break;
	case TEXT_NAME: secret_scan_public(&s->scan, n->text); break;
	case TEXT_COMMAND: scan_command(s, key, n->text); break;
	case TEXT_PROSE:
		secret_add_text(n->text);
		*GROW(s->prose, s->n_prose) = (struct prose){n, xstrdup(n->text)};
		break;
	case TEXT_SETTING:
	case TEXT_HEADER:
		secret_scan_setting(&s->scan, key, n->text);
		if (is_written_secret(key, n))
			yaml_hide(s->doc, n);
		break;
	}
}

static char *scan_comment(const char *text)
{
	secret_add_text(text);
	return xstrdup(text);
}

static void restore_prose(const struct prose *p)
{
	char *shown = secret_hide_credentials(p->written);

	if (strcmp(shown, p->node->text) != 0)
		ynode_set_text(p->node, shown);
	free(shown);
	free(p->written);
}

/* After the scan, because a diagnostic shows the whole line. */
static void warn_of_passwords(const struct ynode *client, struct diags *d)
{
	yaml_foreach (e, client)
		if (e->key && is_written_secret(e->key->text, e->value) &&
		    !strchr(e->value->text, '$'))
			diags_report(d, CODE_CLIENT_SECRET, e->key,
				     "'%.60s' stands in this file for everybody to read: "
				     "'${NAME}' takes it from the environment",
				     e->key->text);
}

void scenario_expand(struct yaml_doc *doc, yaml_lookup_fn *lookup, void *arg,
		     struct diags *d)
{
	struct scenario_scan s = {.scan = {.lookup = lookup, .arg = arg}, .doc = doc};

	free(yaml_rewrite(doc, &(struct yaml_edits){0}, scan_comment));
	scenario_each_text(doc->root, scan_text, &s);
	warn_of_passwords(ynode_get(ynode_get(doc->root, "cluster"), "client"), d);
	yaml_interpolate(doc->root, lookup, arg, d);
	for (size_t i = 0; i < s.n_prose; i++)
		restore_prose(&s.prose[i]);
	free(s.prose);
}
