#include "base/str.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdckdint.h>
#include <strings.h>

struct str_unit {
	const char *name;
	int64_t factor;
};

static int64_t common_divisor(int64_t a, int64_t b)
{
	while (b) {
		int64_t rest = a % b;

		a = b;
		b = rest;
	}
	return a;
}

/* Reads digits[.digits] and returns the number times `factor`, exactly or not at all. */
static bool str_parse_scaled(const char *text, size_t len, int64_t factor, int64_t *out)
{
	int64_t whole = 0, part = 0, part_unit = 1, common, grain;
	size_t i = 0;

	for (; i < len && text[i] >= '0' && text[i] <= '9'; i++)
		if (ckd_mul(&whole, whole, 10) || ckd_add(&whole, whole, text[i] - '0'))
			return false;
	if (i == 0)
		return false;
	if (i < len && text[i] == '.') {
		size_t first = ++i;

		for (; i < len && text[i] >= '0' && text[i] <= '9' && i - first < 9;
		     i++) {
			part = part * 10 + (text[i] - '0');
			part_unit *= 10;
		}
		if (i == first)
			return false;
	}
	if (i != len || ckd_mul(&whole, whole, factor))
		return false;
	common = common_divisor(factor, part_unit); /* factor * part might not fit */
	grain = part_unit / common;
	if (part % grain != 0)
		return false; /* finer than the unit we count in */
	return !ckd_add(out, whole, part / grain * (factor / common));
}

static bool str_parse_with_unit(const char *text, const struct str_unit *units, size_t n,
				int64_t *out)
{
	size_t digits = strspn(text, "0123456789.");

	for (size_t i = 0; i < n; i++)
		if (strcmp(text + digits, units[i].name) == 0) {
			int64_t value;

			if (!str_parse_scaled(text, digits, units[i].factor, &value))
				return false;
			*out = value;
			return true;
		}
	return false;
}

/* "90s", or the "1m" of "1m30s": one number with its unit, which is smaller than the one before. */
static bool str_parse_duration_part(const char *text, size_t len, int64_t *unit,
				    int64_t *out)
{
	static const struct str_unit units[] = {
		{"us", NS_PER_US},    {"ms", NS_PER_MS},      {"s", NS_PER_S},
		{"m", 60 * NS_PER_S}, {"min", 60 * NS_PER_S}, {"h", 3600 * NS_PER_S},
	};
	size_t digits = strspn(text, "0123456789.");

	for (size_t i = 0; i < ARRAY_LEN(units) && digits < len; i++)
		if (strlen(units[i].name) == len - digits &&
		    memcmp(text + digits, units[i].name, len - digits) == 0) {
			bool is_smaller = units[i].factor < *unit;

			*unit = units[i].factor;
			return is_smaller && str_parse_scaled(text, digits, *unit, out);
		}
	return false;
}

bool str_to_duration(const char *text, int64_t *out_ns)
{
	int64_t sum = 0, unit = INT64_MAX, part;

	do {
		size_t digits = strspn(text, "0123456789.");
		size_t len = digits + strcspn(text + digits, "0123456789.");

		if (!str_parse_duration_part(text, len, &unit, &part) ||
		    ckd_add(&sum, sum, part))
			return false;
		text += len;
	} while (*text);
	*out_ns = sum;
	return true;
}

bool str_to_size(const char *text, int64_t *out_bytes)
{
	static const struct str_unit units[] = {
		{"B", 1},
		{"kB", 1000},
		{"MB", 1000000},
		{"GB", 1000000000},
		{"KiB", 1024},
		{"MiB", 1024LL * 1024},
		{"GiB", 1024LL * 1024 * 1024},
	};

	return str_parse_with_unit(text, units, ARRAY_LEN(units), out_bytes);
}

bool str_to_rate(const char *text, int64_t *out_millis_per_s)
{
	/* In thousandths, over 3600 s, so that "/m" and "/h" stay whole until the division. */
	static const struct str_unit units[] = {{"/s", 3600 * 1000LL},
						{"/m", 60 * 1000LL},
						{"/min", 60 * 1000LL},
						{"/h", 1000}};
	int64_t value;

	if (!str_parse_with_unit(text, units, ARRAY_LEN(units), &value) || value < 3600)
		return false;
	*out_millis_per_s = value / 3600;
	return true;
}

bool str_to_percent(const char *text, int64_t *out_ppm)
{
	static const struct str_unit units[] = {{"%", 10000}};
	int64_t value;

	if (!str_parse_with_unit(text, units, ARRAY_LEN(units), &value) ||
	    value > 1000000)
		return false;
	*out_ppm = value;
	return true;
}

bool str_to_cpus(const char *text, int64_t *out_nanos)
{
	int64_t value;

	if (!str_parse_scaled(text, strlen(text), NS_PER_S, &value) ||
	    value < NS_PER_S / 100 || value > 1024 * NS_PER_S)
		return false;
	*out_nanos = value;
	return true;
}

bool str_to_int(const char *text, int64_t *out)
{
	const char *digits = text + (text[0] == '-' || text[0] == '+');
	char *end;
	long long value;

	if (digits[0] < '0' || digits[0] > '9')
		return false; /* strtoll() would skip white space */
	errno = 0;
	value = strtoll(text, &end, 10);
	if (*end || errno)
		return false;
	*out = value;
	return true;
}

bool str_is(const char *text, const char *word)
{
	return text && strcmp(text, word) == 0;
}

bool str_starts(const char *text, const char *prefix)
{
	for (; *prefix && *text == *prefix; prefix++)
		text++;
	return !*prefix;
}

bool str_mentions(const char *text, const char *word)
{
	for (; text && *text; text++)
		if (strncasecmp(text, word, strlen(word)) == 0)
			return true;
	return false;
}

bool str_ends(const char *text, const char *suffix)
{
	size_t n = strlen(text), k = strlen(suffix);

	return n >= k && strcmp(text + n - k, suffix) == 0;
}

const char *str_last_line(const char *text, size_t *out_len)
{
	const char *end = text + strlen(text), *begin;

	while (end > text && isspace((unsigned char)end[-1]))
		end--;
	for (begin = end; begin > text && begin[-1] != '\n';)
		begin--;
	*out_len = (size_t)(end - begin);
	return begin;
}

enum { DISTANCE_MAX_LEN = 64 };

/* No locale. */
static char ascii_to_lower(char c)
{
	if (c >= 'A' && c <= 'Z')
		return (char)(c - 'A' + 'a');
	return c;
}

unsigned str_distance(const char *a, const char *b, unsigned limit)
{
	size_t la = strlen(a), lb = strlen(b);
	unsigned row[DISTANCE_MAX_LEN + 1];

	if (la > DISTANCE_MAX_LEN || lb > DISTANCE_MAX_LEN || la >= lb + limit ||
	    lb >= la + limit)
		return limit;
	for (unsigned j = 0; j <= lb; j++)
		row[j] = j;
	for (unsigned i = 1; i <= la; i++) {
		unsigned diagonal = row[0];

		row[0] = i;
		for (size_t j = 1; j <= lb; j++) {
			unsigned change = diagonal + (ascii_to_lower(a[i - 1]) !=
						      ascii_to_lower(b[j - 1]));
			unsigned best = row[j] < row[j - 1] ? row[j] + 1 : row[j - 1] + 1;

			diagonal = row[j];
			row[j] = change < best ? change : best;
		}
	}
	return row[lb] < limit ? row[lb] : limit;
}

const char *str_nearest(const char *text, const void *rows, size_t n, size_t stride)
{
	size_t len = strlen(text);
	unsigned best = len <= 3   ? 2
			: len <= 6 ? 3
				   : 4; /* farther is no typing mistake */
	const char *found = NULL;

	for (size_t i = 0; i < n; i++) {
		const char *name;
		unsigned d;

		memcpy(&name, (const char *)rows + i * stride, sizeof(name));
		d = str_distance(text, name, best);
		if (d < best) {
			best = d;
			found = name;
		}
	}
	return found;
}

bool str_equal(const char *a, const char *b)
{
	return a && b ? strcmp(a, b) == 0 : a == b;
}
