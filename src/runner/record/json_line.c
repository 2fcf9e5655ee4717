/*
 * json_line.c - knows only compact JSON with integers and texts without escapes. Each function returns NULL for
 * anything else. jansson then reads the line, so it alone decides what is an error.
 */
#include "runner/record/json_line.h"

#include <string.h>

enum { JSON_LINE_DEPTH = 8, JSON_LINE_DIGITS = 18 };

struct json_line {
	const char *at, *end;
};

static bool json_line_take(struct json_line *l, char c)
{
	if (l->at == l->end || *l->at != c)
		return false;
	l->at++;
	return true;
}

static bool json_line_take_word(struct json_line *l, const char *word)
{
	size_t n = strlen(word);

	if ((size_t)(l->end - l->at) < n || memcmp(l->at, word, n) != 0)
		return false;
	l->at += n;
	return true;
}

/* Of printable ASCII, and behind its first quote. */
static const char *json_line_text(struct json_line *l, size_t *out_len)
{
	const char *text = l->at, *at = text;

	while (at < l->end && *at >= ' ' && *at <= '~' && *at != '"' && *at != '\\')
		at++;
	*out_len = (size_t)(at - text);
	l->at = at;
	return json_line_take(l, '"') ? text : NULL;
}

/* The caller refuses a further digit, a fraction and an exponent, because it expects a comma or a bracket. */
static json_t *json_line_integer(struct json_line *l)
{
	bool is_negative = json_line_take(l, '-');
	json_int_t value = 0;
	int digits = 0;

	if (json_line_take(l, '0'))
		return json_integer(0);
	for (; digits < JSON_LINE_DIGITS && l->at < l->end && *l->at >= '0' &&
	       *l->at <= '9';
	     digits++)
		value = 10 * value + (*l->at++ - '0');
	return digits ? json_integer(is_negative ? -value : value) : NULL;
}

static json_t *json_line_value(struct json_line *l, int depth);

static bool json_line_member(struct json_line *l, json_t *object, int depth)
{
	size_t len, before = json_object_size(object);
	const char *text = json_line_take(l, '"') ? json_line_text(l, &len) : NULL;
	char key[64];

	if (!text || len >= sizeof(key) || !json_line_take(l, ':'))
		return false;
	memcpy(key, text, len);
	key[len] = '\0';
	return json_object_set_new_nocheck(object, key, json_line_value(l, depth)) == 0 &&
	       json_object_size(object) > before;
}

/* Behind the opening bracket. */
static json_t *json_line_fill(struct json_line *l, json_t *all, char last, int depth)
{
	bool ok = depth < JSON_LINE_DEPTH;

	if (json_line_take(l, last))
		return all;
	do
		ok = ok && (json_is_object(all)
				    ? json_line_member(l, all, depth + 1)
				    : json_array_append_new(
					      all, json_line_value(l, depth + 1)) == 0);
	while (ok && json_line_take(l, ','));
	if (ok && json_line_take(l, last))
		return all;
	json_decref(all);
	return NULL;
}

static json_t *json_line_value(struct json_line *l, int depth)
{
	if (json_line_take(l, '"')) {
		size_t len;
		const char *text = json_line_text(l, &len);

		return text ? json_stringn_nocheck(text, len) : NULL;
	}
	if (json_line_take(l, '{'))
		return json_line_fill(l, json_object(), '}', depth);
	if (json_line_take(l, '['))
		return json_line_fill(l, json_array(), ']', depth);
	if (json_line_take_word(l, "true"))
		return json_true();
	if (json_line_take_word(l, "false"))
		return json_false();
	return json_line_take_word(l, "null") ? json_null() : json_line_integer(l);
}

json_t *json_line_read(const char *line, size_t n, json_error_t *why)
{
	struct json_line l = {line, line + n};
	json_t *root = n && *line == '{' ? json_line_value(&l, 0) : NULL;

	(void)json_line_take(&l, '\n');
	if (root && l.at == l.end)
		return root;
	json_decref(root);
	return json_loadb(line, n, JSON_REJECT_DUPLICATES, why);
}
