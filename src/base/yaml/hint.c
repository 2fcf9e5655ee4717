#include "base/yaml/hint.h"

#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"

enum { NUMBER_MAX = 32 }; /* digits; a longer text is no mistyped number */

/*
 * Units, and what people write for them in any case and without spaces, separated by '|'. The first unit of a type is the
 * one that a bare number most likely means. "KB" is 1000 bytes to some and 1024 to others: both are shown.
 */
static const struct {
	enum field_type type;
	const char *right, *or_right;
	const char *spellings;
} units[] = {
	{FIELD_DURATION, "s", NULL,
	 "s|sec|secs|second|seconds|с|сек|сек.|секунд|секунды"},
	{FIELD_DURATION, "ms", NULL, "ms|msec|millis|milliseconds|мс"},
	{FIELD_DURATION, "us", NULL, "us|µs|мкс"},
	{FIELD_DURATION, "m", NULL, "m|min|mins|minute|minutes|м|мин|мин.|минут|минуты"},
	{FIELD_DURATION, "h", NULL, "h|hr|hour|hours|ч|час"},
	{FIELD_SIZE, "B", NULL, "b|bytes|байт"},
	{FIELD_SIZE, "KiB", NULL, "k|kib"},
	{FIELD_SIZE, "KiB", "kB", "kb|КБ"},
	{FIELD_SIZE, "MiB", NULL, "m|mib"},
	{FIELD_SIZE, "MiB", "MB", "mb|МБ"},
	{FIELD_SIZE, "GiB", NULL, "g|gib"},
	{FIELD_SIZE, "GiB", "GB", "gb|ГБ"},
	{FIELD_RATE, "/s", NULL,
	 "/s|/sec|/second|/с|/сек|rps|persec|persecond|msg/s|msgs/s|messages/s|records/s|requests/s"},
	{FIELD_RATE, "/m", NULL, "/m|/minute|/мин|perminute"},
	{FIELD_RATE, "/h", NULL, "/h|/hour|/ч|perhour"},
	{FIELD_PERCENT, "%", NULL, "%|percent"},
};

/* "10s", or "16KiB' or '16kB" where one of two is meant; what fits the row. */
static char *one_or_both(const struct field *row, char *first, char *other)
{
	int64_t ignored;
	bool has_first = field_parse(row, first, &ignored);
	char *both = NULL;

	if (!has_first || !other || !field_parse(row, other, &ignored)) {
		free(other);
		if (has_first)
			return first;
	} else {
		both = xasprintf("%s' or '%s", first, other);
		free(other);
	}
	free(first);
	return both;
}

/* Is `word` among those of a list with '|'? */
static bool is_spelling(const char *list, const char *word)
{
	size_t n = strlen(word);

	for (const char *p = list; *p; p += *p == '|') {
		size_t len = strcspn(p, "|");

		if (len == n && strncasecmp(p, word, n) == 0)
			return true;
		p += len;
	}
	return false;
}

/* `number` with the unit that `unit` stands for (NULL: with the most likely one), if that fits the row. */
static char *hint_with_unit(const struct field *row, const char *number, const char *unit)
{
	for (size_t i = 0; i < ARRAY_LEN(units); i++) {
		const char *or_right = units[i].or_right;
		char *fit;

		if (units[i].type != row->type ||
		    (unit && !is_spelling(units[i].spellings, unit)))
			continue;
		fit = one_or_both(row, xasprintf("%s%s", number, units[i].right),
				  or_right ? xasprintf("%s%s", number, or_right) : NULL);
		if (fit || !unit)
			return fit;
	}
	return NULL;
}

/* Kafka counts in milliseconds: without a default to compare with, "250" may be milliseconds or seconds. Timeouts are
 * in seconds. */
static char *bare_duration(const struct field *row, const char *number)
{
	const char *usual = row->fallback;
	size_t digits = usual ? strspn(usual, "0123456789.") : 0;
	bool is_short = usual && strcmp(usual + digits, "ms") == 0;
	bool is_long = usual || strcmp(row->name, "timeout") == 0;
	int64_t n = 0;

	if (is_short)
		return one_or_both(row, xasprintf("%sms", number),
				   xasprintf("%ss", number));
	return one_or_both(row, xasprintf("%ss", number),
			   !is_long && str_to_int(number, &n) && n > 10
				   ? xasprintf("%sms", number)
				   : NULL);
}

char *hint_unit(const struct field *row, const char *text)
{
	size_t digits = strspn(text, "0123456789.");

	if (digits == 0 || digits > NUMBER_MAX || text[digits])
		return NULL;
	if (row->type == FIELD_PERCENT && str_starts(text, "0."))
		return NULL; /* 0.99 may mean 99% as well: guess nothing */
	return row->type == FIELD_DURATION ? bare_duration(row, text)
					   : hint_with_unit(row, text, NULL);
}

/* `text` without spaces of any sort. Caller frees. */
static char *without_spaces(const char *text)
{
	struct strbuf out = STRBUF_INIT;
	size_t n = strlen(text), len;
	uint32_t c;

	for (size_t i = 0; i < n; i += len) {
		len = utf8_decode(text + i, n - i, &c);
		if (c != ' ' && !utf8_is_odd_space(c))
			strbuf_add(&out, text + i, len);
	}
	return strbuf_detach(&out);
}

static char *unit_spelling(const struct field *row, const char *text)
{
	size_t digits = strspn(text, "0123456789.");
	char *number, *unit, *fit;

	if (digits == 0 || digits > NUMBER_MAX || !text[digits])
		return NULL;
	number = xstrndup(text, digits);
	unit = without_spaces(text + digits);
	fit = hint_with_unit(row, number, unit);
	free(number);
	free(unit);
	return fit;
}

/* What `text` is when it is right, or what was meant by it. */
static char *hint_correct_text(const struct field *row, char *text)
{
	int64_t ignored;
	char *meant;

	if (field_parse(row, text, &ignored))
		return text;
	meant = unit_spelling(row, text);
	free(text);
	return meant;
}

char *hint_comma(const struct field *row, const char *text)
{
	size_t whole = strspn(text, "0123456789");
	size_t part = text[whole] == ',' ? strspn(text + whole + 1, "0123456789") : 0;
	const char *rest = text + whole + 1;
	char *point, *thousands;

	if (whole == 0 || part == 0 || whole + part > NUMBER_MAX)
		return NULL;
	point = hint_correct_text(row, xasprintf("%.*s.%s", (int)whole, text, rest));
	if (part != 3 || text[0] == '0')
		return point;
	thousands = hint_correct_text(row, xasprintf("%.*s%s", (int)whole, text, rest));
	if (!point || !thousands)
		return point ? point : thousands;
	return one_or_both(row, thousands, point);
}

const char *hint_bool(const char *text)
{
	static const char *const yes[] = {"true", "yes", "on", "y", "1"};
	static const char *const no[] = {"false", "no", "off", "n", "0"};

	for (size_t i = 0; i < ARRAY_LEN(yes); i++)
		if (strcasecmp(text, yes[i]) == 0)
			return "true";
	for (size_t i = 0; i < ARRAY_LEN(no); i++)
		if (strcasecmp(text, no[i]) == 0)
			return "false";
	return NULL;
}

static char *choice_spelling(const char *choices, const char *text)
{
	char *words = xstrdup(choices), *rest = words;
	const char **list = NULL;
	const char *near = NULL;
	char *found;
	size_t n = 0;

	if (strcmp(text, "-1") == 0) /* Kafka's own number for all replicas */
		text = "all";
	while (rest)
		*GROW(list, n) = strsep(&rest, "|");
	for (size_t i = 0; i < n && !near; i++)
		if (strcasecmp(list[i], text) == 0)
			near = list[i];
	if (!near)
		near = str_nearest(text, list, n, sizeof(*list));
	found = xstrdup_or_null(near);
	free(list);
	free(words);
	return found;
}

char *hint_spelling(const struct field *row, const char *text)
{
	char *meant;

	if (row->type == FIELD_BOOL)
		return hint_bool(text) ? xstrdup(hint_bool(text)) : NULL;
	if (row->type == FIELD_CHOICE)
		return choice_spelling(row->choices, text);
	meant = hint_comma(row, text);
	return meant ? meant : unit_spelling(row, text);
}
