#include "model/plan/setup_values.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "base/word_list.h"

#include <ctype.h>

enum { SETUP_VALUES_MAX = 1000 };

static size_t setup_name_length(const char *text)
{
	size_t n = 0;

	while (text[n] == '_' || isalpha((unsigned char)text[n]) ||
	       (n && isdigit((unsigned char)text[n])))
		n++;
	return n;
}

/* The length of the {{NAME}} that begins here; 0: none does. */
static size_t setup_use_length(const char *at)
{
	size_t n = str_starts(at, "{{") ? setup_name_length(at + 2) : 0;

	return n && str_starts(at + 2 + n, "}}") ? n + 4 : 0;
}

/* Its name, or NULL. Caller frees. */
static char *setup_use_name(const char *at)
{
	size_t n = setup_use_length(at);

	return n ? xstrndup(at + 2, n - 4) : NULL;
}

bool text_is_setup_name(const char *text)
{
	return *text && !text[setup_use_length(text)];
}

void setup_values_read(struct pair_list *values, const char *output)
{
	while (*output && values->len < SETUP_VALUES_MAX) {
		size_t len = strcspn(output, "\r\n"), n = setup_name_length(output);

		if (n && output[n] == '=') {
			char *name = xstrndup(output, n);
			char *value = xstrndup(output + n + 1, len - n - 1);

			secret_add(value, NULL);
			secret_add_parts(value);
			pair_list_set(values, name, value);
			free(name);
			free(value);
		}
		output += len + (output[len] != '\0');
	}
}

char *setup_values_fill(const struct pair_list *values, const char *text)
{
	struct strbuf out = STRBUF_INIT;

	if (!text || !values->len)
		return xstrdup_or_null(text);
	while (*text) {
		char *name = setup_use_name(text);
		const char *value = name ? pair_list_get(values, name) : NULL;

		if (value)
			strbuf_addstr(&out, value);
		else
			strbuf_addch(&out, *text);
		text += value ? setup_use_length(text) : 1;
		free(name);
	}
	return strbuf_detach(&out);
}

static int setup_name_check(const struct pair_list *values, const char *name,
			    struct err *e)
{
	const char *value = pair_list_get(values, name);

	if (word_list_has("id uuid number", name))
		return err_set(
			e, CODE_SETUP_FAILED,
			"{{%s}} cannot be told from the id of a request; give the value another name",
			name);
	if (!value)
		return err_set(
			e, CODE_SETUP_FAILED,
			"no set-up command has printed a value for {{%.60s}}; correct the name, or print a line '%.60s=...' to the standard output",
			name, name);
	if (!*value)
		return err_set(
			e, CODE_SETUP_FAILED,
			"the set-up has printed an empty value for {{%.60s}}; check the command that computes it",
			name);
	return 0;
}

static int setup_text_check(const struct pair_list *values, const char *text,
			    struct err *e)
{
	int rc = 0;

	for (; rc == 0 && text && *text; text++) {
		char *name = setup_use_name(text);

		rc = name ? setup_name_check(values, name, e) : 0;
		free(name);
	}
	return rc;
}

int setup_values_check(const struct pair_list *values, const struct workload_plan *w,
		       struct err *e)
{
	const char *texts[] = {w->ask == OPERATION_HTTP ? w->target : NULL, w->key,
			       w->body};
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < ARRAY_LEN(texts); i++)
		rc = setup_text_check(values, texts[i], e);
	for (size_t i = 0; rc == 0 && i < w->headers.len; i++)
		rc = setup_text_check(values, w->headers.item[i].text, e);
	return rc < 0 ? err_wrap(e, "workload '%s'", w->name) : 0;
}
