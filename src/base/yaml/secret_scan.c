#include "base/yaml/secret_scan.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"

#include <ctype.h>

/* NULL: it has an error. Caller frees. */
static char *expand_quietly(const char *written, yaml_lookup_fn *lookup, void *arg)
{
	struct strbuf out = STRBUF_INIT;
	int rc = yaml_interpolate_text(written, lookup, arg, NULL, &out, NULL);

	return rc == 0 ? strbuf_detach(&out) : NULL;
}

struct harmless_use {
	const struct secret_scan *scan;
	const char *text; /* expanded */
};

static const char *look_up_harmless(void *arg, const char *name)
{
	const struct harmless_use *use = arg;
	const char *value = use->scan->lookup(use->scan->arg, name);

	if (value && strstr(use->text, value)) /* not so with ${NAME:+text} */
		secret_allow_variable(name, value);
	return value;
}

static void allow_variables(const struct secret_scan *s, const char *written,
			    const char *text)
{
	free(expand_quietly(written, look_up_harmless, &(struct harmless_use){s, text}));
}

static const char *look_up_secret(void *arg, const char *name)
{
	const struct secret_scan *s = arg;
	const char *value = s->lookup(s->arg, name);

	if (value)
		secret_add_setting(name, value);
	return value;
}

static char *scan_expand(struct secret_scan *s, const char *written)
{
	char *text;

	if (s->bytes > YAML_MAX_INTERPOLATED)
		return NULL;
	text = expand_quietly(written, s->lookup, s->arg);
	s->bytes += text ? strlen(text) : YAML_MAX_SCALAR;
	return text;
}

void secret_scan_public(struct secret_scan *s, const char *written)
{
	char *text = scan_expand(s, written);

	if (!text)
		return;
	if (strstr(text, "://") && !value_is_harmless("host", text)) {
		secret_add_parts(text); /* a URL with a login or a query */
	} else {
		secret_add_public(text);
		allow_variables(s, written, text);
	}
	free(text);
}

void secret_scan_setting(struct secret_scan *s, const char *name, const char *written)
{
	char *text = scan_expand(s, written);

	if (!text)
		return;
	secret_add_setting(name, text);
	if (value_is_harmless(name, text))
		allow_variables(s, written, text);
	else
		free(expand_quietly(written, look_up_secret, s));
	free(text);
}

char *secret_scan_text(struct secret_scan *s, const char *written)
{
	char *text = scan_expand(s, written);

	if (text)
		free(expand_quietly(written, look_up_secret, s));
	return text;
}

/* "${NAME}", "$NAME", "${NAME:?text}": nothing of the value stands in the file. */
static bool is_one_variable(const char *text)
{
	bool has_brace = str_starts(text, "${");

	if (*text != '$')
		return false;
	text += has_brace ? 2 : 1;
	while (isalnum((unsigned char)*text) || *text == '_')
		text++;
	if (has_brace && (*text == '?' || str_starts(text, ":?")))
		text += strcspn(text, "}");
	return strcmp(text, has_brace ? "}" : "") == 0;
}

static const char *look_up_constant(void *arg, const char *name UNUSED)
{
	return arg;
}

/* With all variables set and with none, so that defaults and alternatives are judged, too. */
bool written_setting_is_harmless(const char *name, const char *written)
{
	char any[] = "1";
	char *set = expand_quietly(written, look_up_constant, any);
	char *unset = expand_quietly(written, look_up_constant, NULL);
	bool is_harmless = value_is_harmless(name, set ? set : written) &&
			   (!unset || value_is_harmless(name, unset));

	free(set);
	free(unset);
	return is_harmless || is_one_variable(written);
}
