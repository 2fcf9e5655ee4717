/* secret_parts.c - adds the secrets in a text or setting: a program may print the password of a URL or a JAAS text alone. */
#include "base/secret.h"

#include "base/base64.h"
#include "base/escapes.h"
#include "base/harmless.h"
#include "base/mem.h"
#include "base/secret_find.h"

#define SPACES " \t\r\n"

enum {
	KEY_LINE_MIN = 16, /* of a token or a line of a PEM key */
	PART_MAX = 4096,
};

static void each_item(const char *text, const char *separators,
		      void (*use)(const char *item))
{
	char *copy = xstrdup(text), *rest = NULL;

	for (const char *item = strtok_r(copy, separators, &rest); item;
	     item = strtok_r(NULL, separators, &rest))
		use(item);
	free(copy);
}

void secret_add_public(const char *text)
{
	secret_exempt(text);
	each_item(text, SPACES ",/@", secret_exempt);
	each_item(text, SPACES ",/@:=", secret_exempt);
}

/* A plain path is not recorded, but messages about the file must be able to name it. */
static void add_named_value(const char *value, const char *name)
{
	if (!value_is_plain_path(value) && value[strspn(value, SPACES "*{}[]()|\\=>")])
		secret_add(value, name);
}

static void add_value(const char *value)
{
	add_named_value(value, NULL);
}

static void add_key_line(const char *word)
{
	if (strlen(word) >= KEY_LINE_MIN && strpbrk(word, "0123456789") &&
	    !strpbrk(word, ".:(_"))
		add_value(word);
}

/* "Basic" leads user:password in Base64. */
static void add_basic_password(const char *digits)
{
	struct strbuf login = STRBUF_INIT;
	const char *colon;

	(void)base64_read(digits, &login);
	colon = strchr(strbuf_text(&login), ':');
	if (colon)
		add_named_value(colon + 1, "password");
	strbuf_release(&login);
}

static void add_distinct_word(const char *word)
{
	if (!secret_is_ordinary(word, strlen(word)))
		add_value(word);
}

/* As it stands, and as a program gets it. A value up to the end of its line may have a remark behind it. */
static void add_credential(const char *text, const struct secret_span *s)
{
	static const size_t lead = sizeof("Basic ") - 1;
	char *value = xstrndup(s->at, s->len), *meant = escapes_read_all(value);

	add_named_value(value, s->name);
	add_named_value(meant, s->name);
	each_item(meant, SPACES ";", add_distinct_word);
	if ((size_t)(s->at - text) >= lead && strncmp(s->at - lead, "Basic ", lead) == 0)
		add_basic_password(value);
	free(value);
	free(meant);
}

static void add_value_until(const struct secret_span *s, const char *ends)
{
	size_t n = 0;
	char *value;

	while (n < PART_MAX && !strchr(ends, s->at[n]))
		n++;
	value = xstrndup(s->at, n);
	if (!value_is_harmless(s->name, value))
		add_value(value);
	free(value);
}

struct text_reading {
	const char *text;
	enum secret_kind least;
};

static void add_span(void *arg, const struct secret_span *s)
{
	const struct text_reading *r = arg;
	char quote[] = {s->at > r->text ? s->at[-1] : ' ', '\0'};
	bool is_quoted = *quote == '"' || *quote == '\'';

	if (s->kind < r->least ||
	    (r->least == SECRET_LITERAL && secret_is_ordinary(s->at, s->len)))
		return;
	if (s->kind != SECRET_OTHER_VALUE)
		add_credential(r->text, s);
	if (r->least != SECRET_OTHER_VALUE)
		return;
	/* Punctuation may end a setting, or be a part of it. */
	add_value_until(s, is_quoted ? quote : SPACES ",;&]}\"'");
	add_value_until(s, is_quoted ? quote : SPACES "=\"'");
}

void secret_add_text(const char *text)
{
	secret_find(text, add_span, &(struct text_reading){text, SECRET_OPAQUE});
}

void secret_add_source_code(const char *text)
{
	secret_find(text, add_span, &(struct text_reading){text, SECRET_LITERAL});
}

void secret_add_parts(const char *text)
{
	each_item(text, SPACES "\"'", add_key_line);
	secret_find(text, add_span, &(struct text_reading){text, SECRET_OTHER_VALUE});
}

void secret_add_setting(const char *name, const char *value)
{
	if (value_is_harmless(name, value)) {
		secret_add_public(value);
		return;
	}
	add_named_value(value, name_is_of_credential(name) ? name : NULL);
	each_item(value, "\r\n", add_value);
	if (!strpbrk(value, " ="))
		each_item(value, ",\r\n", add_value);
	secret_add_parts(value);
}

/* Its entry in the set. Caller frees. */
static char *variable_entry(const char *name, const char *value)
{
	return xasprintf("${%s}=%s", name, value);
}

void secret_allow_variable(const char *name, const char *value)
{
	char *entry = variable_entry(name, value);

	secret_exempt(entry);
	secret_add_public(value);
	free(entry);
}

char *secret_shown_setting(const char *name, const char *value)
{
	char *entry = variable_entry(name, value);
	bool is_shown = value_is_harmless(name, value) || secret_is_exempt(entry);

	free(entry);
	return xstrdup(is_shown ? value : SECRET_MASK);
}
