/* secret_parts.c - finds the secrets in a setting: a program may print the password of a URL or a JAAS text alone. */
#include "base/secret.h"

#include "base/harmless.h"
#include "base/mem.h"

#include <ctype.h>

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
static void add_value(const char *value)
{
	bool is_path = *value == '/' && strchr(value + 1, '/') &&
		       !value[strspn(value, "abcdefghijklmnopqrstuvwxyz0123456789/._-")];

	if (!is_path && value[strspn(value, SPACES "*{}[]()|\\")])
		secret_add(value, NULL);
}

/* user:password@host */
static void add_login(const char *word)
{
	const char *scheme = strstr(word, "://"),
		   *user = scheme ? scheme + strlen("://") : word;
	const char *end = strrchr(user, '@');
	const char *colon = end ? memchr(user, ':', (size_t)(end - user)) : NULL;
	char *password;

	if (!colon || memchr(user, '@', (size_t)(colon - user)))
		return;
	password = xstrndup(colon + 1, (size_t)(end - colon - 1));
	add_value(password);
	free(password);
}

static void add_word(const char *word)
{
	if (strlen(word) >= KEY_LINE_MIN && strpbrk(word, "0123456789") &&
	    !strpbrk(word, ".:(_"))
		add_value(word);
	add_login(word);
}

/* Where the value begins that belongs to the name from `name` to `end`; NULL: it has none. */
static const char *value_after(const char *name, const char *end)
{
	const char *mark = end + strspn(end, "\" \t");

	if (*mark == '=' || (*mark == ':' && (mark > end || mark[1] == ' ')))
		return mark + 1 + strspn(mark + 1, " \t");
	/* The value of -c is a script, and that of --override is a setting. */
	if (*name != '-' || *end != ' ' || *mark == '-' || strncmp(name, "-c ", 3) == 0 ||
	    strncmp(name, "--override ", strlen("--override ")) == 0)
		return NULL;
	return end + strspn(end, " ");
}

static void add_value_until(const char *name, const char *from, const char *ends)
{
	size_t n = 0;
	char *value;

	while (n < PART_MAX && !strchr(ends, from[n]))
		n++;
	value = xstrndup(from, n);
	if (*value != '$' && !value_is_harmless(name, value))
		add_value(value);
	free(value);
}

static void add_assignment(const char *from, const char *end)
{
	const char *value = value_after(from, end);
	char *name;

	if (!value)
		return;
	name = xstrndup(from, (size_t)(end - from));
	if (*value == '"' || *value == '\'') {
		add_value_until(name, value + 1, *value == '"' ? "\"" : "'");
	} else { /* punctuation may end the value, or be a part of it */
		add_value_until(name, value, SPACES ",;&]}\"'");
		add_value_until(name, value, SPACES "=\"'");
	}
	free(name);
}

void secret_add_parts(const char *text)
{
	each_item(text, SPACES "\"'", add_word);
	while (*text) {
		const char *end = text;

		while (isalnum((unsigned char)*end) || (*end && strchr("._-", *end)))
			end++;
		if (end > text)
			add_assignment(text, end);
		text = end > text ? end : text + 1;
	}
}

void secret_add_setting(const char *name, const char *value)
{
	if (value_is_harmless(name, value)) {
		secret_add_public(value);
		return;
	}
	add_value(value);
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
