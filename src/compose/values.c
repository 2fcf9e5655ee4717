#include "compose/values.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdckdint.h>
#include <strings.h>
#include <time.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/hint.h"

/* ---- numbers and dates as Compose prints them ---- */

static int number_base(const char *p)
{
	if (*p != '0' || !p[1])
		return 10;
	switch (p[1]) {
	case 'x':
	case 'X': return 16;
	case 'b':
	case 'B': return 2;
	case 'o':
	case 'O': return 8;
	default: return isdigit((unsigned char)p[1]) ? 8 : 10; /* 017; "0.1" is none */
	}
}

/* YAML's whole numbers, with the base prefixes Go reads: 0x10, 0o17, 017, 0b1, 1_000. */
static bool value_yaml_int(const char *text, int64_t *out)
{
	bool minus = *text == '-';
	const char *p = text + (*text == '-' || *text == '+');
	char digits[72], *end;
	size_t n = 0;
	int base;

	if (!isdigit((unsigned char)*p))
		return false;
	base = number_base(p);
	if (base != 10)
		p += isdigit((unsigned char)p[1]) ? 1 : 2;
	for (; *p; p++) {
		if (*p == '_')
			continue;
		if (!isxdigit((unsigned char)*p) || n + 1 >= sizeof(digits))
			return false;
		digits[n++] = *p;
	}
	digits[n] = '\0';
	errno = 0;
	*out = strtoll(digits, &end, base);
	if (minus)
		*out = -*out;
	return n > 0 && errno == 0 && !*end;
}

/* [-+]digits with a point and an exponent at most, without locale. Returns where it ends; NULL: no number. */
static const char *value_parse_double(const char *text, double *out)
{
	const char *p = text + (*text == '+' || *text == '-');
	size_t digits = strspn(p, "0123456789"), more;
	char *number;

	p += digits;
	if (*p == '.') {
		more = strspn(p + 1, "0123456789");
		digits += more;
		p += 1 + more;
	}
	if (digits == 0)
		return NULL;
	if (*p == 'e' || *p == 'E') {
		more = p[1] == '+' || p[1] == '-' ? 2 : 1;
		if (isdigit((unsigned char)p[more]))
			p += more + strspn(p + more, "0123456789");
	}
	number = xstrndup(text, (size_t)(p - text));
	*out = strtod(number, NULL);
	free(number);
	return p;
}

/* The shortest digits that read back as the same number, as Go's %v prints them. */
static char *print_float(double value)
{
	char buf[48];
	int digits = 1;
	double exponent = value == 0 ? 0 : floor(log10(fabs(value)));

	do
		(void)snprintf(buf, sizeof(buf), "%.*e", digits - 1, value);
	while (++digits <= 17 && strtod(buf, NULL) != value);
	if (exponent < -4 || exponent >= 6)
		return xstrdup(buf);
	digits = digits - 2 - (int)exponent;
	return xasprintf("%.*f", digits > 0 ? digits : 0, value);
}

/* A whole number beyond int64_t, or one with a point: NULL when it is neither. */
static char *print_other_number(const char *text)
{
	struct strbuf plain = STRBUF_INIT;
	const char *p, *end;
	char *out = NULL;
	double value;

	for (p = text; *p; p++)
		if (*p != '_')
			strbuf_addch(&plain, *p);
	p = strbuf_text(&plain);
	errno = 0;
	if (*p != '0' && !p[strspn(p, "0123456789")] && strtoull(p, NULL, 10) > 0 &&
	    errno == 0)
		out = xstrdup(p);
	else if ((end = value_parse_double(p, &value)) && !*end)
		out = print_float(value);
	strbuf_release(&plain);
	return out;
}

/* A date is a time to YAML 1.1, and Go prints it as one; NULL: it is no date. */
static char *print_date(const char *text)
{
	static const char *const forms[] = {"%Y-%m-%d", "%Y-%m-%dT%H:%M:%SZ",
					    "%Y-%m-%d %H:%M:%S"};
	struct tm t = {0}, same;
	const char *end = NULL;
	char out[48];

	if (strspn(text, "0123456789") != 4 || text[4] != '-')
		return NULL;
	for (size_t i = 0; i < ARRAY_LEN(forms) && (!end || *end); i++) {
		t = (struct tm){0};
		end = strptime(text, forms[i], &t);
	}
	same = t;
	if (!end || *end || timegm(&same) == -1 || same.tm_mday != t.tm_mday)
		return NULL; /* or no such day */
	(void)strftime(out, sizeof(out), "%Y-%m-%d %H:%M:%S +0000 UTC", &t);
	return xstrdup(out);
}

char *value_print(const struct ynode *n)
{
	static const char *const truths[] = {"true", "True", "TRUE"};
	static const char *const lies[] = {"false", "False", "FALSE"};
	int64_t whole;
	char *other;

	if (n->is_null)
		return xstrdup("");
	/* What a variable was replaced in is a text, whatever it looks like now. */
	if (!n->is_plain || n->interpolated)
		return xstrdup(n->text);
	for (size_t i = 0; i < ARRAY_LEN(truths); i++) {
		if (strcmp(n->text, truths[i]) == 0)
			return xstrdup("true");
		if (strcmp(n->text, lies[i]) == 0)
			return xstrdup("false");
	}
	if (strcmp(n->text, "-0") != 0 && value_yaml_int(n->text, &whole))
		return xasprintf("%" PRId64, whole);
	other = print_other_number(n->text);
	if (!other)
		other = print_date(n->text);
	return other ? other : xstrdup(n->text);
}

/* ---- values ---- */

static bool to_int64(double value, int64_t *out)
{
	if (value < 0 || value >= 9.2e18)
		return false;
	*out = (int64_t)value;
	return true;
}

/* Behind the number is k, m, g, t or p, then "b", "ib" or nothing, in any case. */
bool value_bytes(const char *text, int64_t *out)
{
	static const char letters[] = "kKmMgGtTpP";
	const char *letter;
	double value;
	int64_t whole;
	const char *unit = value_parse_double(text, &value);

	if (!unit)
		return false;
	unit += *unit == ' ';
	letter = *unit ? strchr(letters, *unit) : NULL;
	for (const char *l = letters; letter && l <= letter; l += 2)
		value *= 1024;
	unit += letter != NULL;
	if (!*unit || strcasecmp(unit, "b") == 0 ||
	    (letter && strcasecmp(unit, "ib") == 0))
		return to_int64(value, out);
	return value_yaml_int(text, &whole) &&
	       to_int64((double)whole, out); /* 1_000_000 */
}

static const struct duration_unit {
	const char *name;
	int64_t ns;
} duration_units[] = {
	{"ns", 1},
	{"us", NS_PER_US},
	{"\xC2\xB5s", NS_PER_US}, /* the micro sign */
	{"\xCE\xBCs", NS_PER_US}, /* the Greek letter, as most keyboards have it */
	{"ms", NS_PER_MS},
	{"s", NS_PER_S},
	{"m", 60 * NS_PER_S},
	{"h", 3600 * NS_PER_S},
	{"d", 86400 * NS_PER_S},
	{"w", 604800 * NS_PER_S},
};

static const struct duration_unit *find_duration_unit(const char *name, size_t len)
{
	for (size_t i = 0; i < ARRAY_LEN(duration_units); i++)
		if (strlen(duration_units[i].name) == len &&
		    strncmp(duration_units[i].name, name, len) == 0)
			return &duration_units[i];
	return NULL;
}

/* One "1.5h" of a duration: whole units exactly, a fraction as near as a double is. */
static bool value_parse_duration_part(const char **p, int64_t *sum)
{
	size_t whole = strspn(*p, "0123456789"), fraction = 0, len;
	const char *unit = *p + whole;
	const struct duration_unit *u;
	int64_t n = 0, part;
	double rest = 0, scale = 1;

	if (*unit == '.')
		fraction = strspn(++unit, "0123456789");
	for (size_t i = 0; i < fraction && i < 15; i++) {
		rest = rest * 10 + (unit[i] - '0');
		scale *= 10;
	}
	unit += fraction;
	len = strcspn(unit, ".0123456789");
	u = find_duration_unit(unit, len);
	for (size_t i = 0; i < whole; i++)
		if (ckd_mul(&n, n, 10) || ckd_add(&n, n, (*p)[i] - '0'))
			return false;
	if (whole + fraction == 0 || !u || ckd_mul(&part, n, u->ns) ||
	    ckd_add(&part, part, (int64_t)(rest * ((double)u->ns / scale))) ||
	    ckd_add(sum, *sum, part))
		return false;
	*p = unit + len;
	return true;
}

bool value_duration(const char *text, int64_t *out_ns)
{
	const char *p = text + (*text == '+');
	int64_t sum = 0;

	if (strcmp(p, "0") != 0)
		do {
			if (!value_parse_duration_part(&p, &sum))
				return false;
		} while (*p);
	*out_ns = sum;
	return true;
}

bool value_cpus(const char *text, int64_t *out_nano)
{
	double value;
	const char *end = value_parse_double(text, &value);

	return end && !*end && to_int64(value * 1e9 + 0.5, out_nano);
}

/* true/false, and what YAML 1.1 also calls so. */
static bool value_bool(const char *text, bool *out)
{
	const char *word = hint_bool(text);

	if (word)
		*out = strcmp(word, "true") == 0;
	return word != NULL;
}

bool value_int(const char *text, int64_t min, int64_t max, int64_t *out)
{
	int64_t n;

	if ((!str_to_int(text, &n) && !value_yaml_int(text, &n)) || n < min || n > max)
		return false;
	*out = n;
	return true;
}

bool word_is_one_of(const char *word, const char *const *words)
{
	while (*words && strcmp(*words, word) != 0)
		words++;
	return *words != NULL;
}

void compose_check_keys(struct compose_reader *r, const struct ynode *map,
			const char *const *known, const char *what)
{
	yaml_foreach (e, ynode_is_map(map) ? map : NULL)
		if (!word_is_one_of(e->key->text, known) &&
		    !str_starts(e->key->text, "x-"))
			diags_report(r->diags, CODE_KEY_UNKNOWN, e->key,
				     "unknown key '%s' in a %s", e->key->text, what);
}

bool compose_check_scalar(const struct ynode *n, const char *what, struct diags *d)
{
	if (ynode_is_scalar(n) && !ynode_is_null(n))
		return true;
	diags_report(d, CODE_WRONG_SHAPE, n, "'%s' must be a text, not %s", what,
		     ynode_kind_name(n));
	return false;
}

static bool compose_report_kind(const struct ynode *n, const char *what,
				const char *wanted, struct diags *d)
{
	diags_report(d, CODE_WRONG_SHAPE, n, "%s must be %s, not %s", what, wanted,
		     ynode_kind_name(n));
	return false;
}

bool compose_check_map(const struct ynode *n, const char *what, struct diags *d)
{
	return ynode_is_map(n) || compose_report_kind(n, what, "a mapping", d);
}

bool compose_check_list(const struct ynode *n, const char *what, struct diags *d)
{
	return ynode_is_list(n) || compose_report_kind(n, what, "a list", d);
}

bool compose_check_items(const struct ynode *n, const char *what, struct diags *d)
{
	return !ynode_is_scalar(n) || ynode_is_null(n) ||
	       compose_report_kind(n, what, "a list or a mapping", d);
}

bool compose_report_value(const struct ynode *n, const char *what, const char *wanted,
			  struct diags *d)
{
	diags_report(d, CODE_WRONG_VALUE, n, "'%s' must be %s, not '%s'", what, wanted,
		     n->text);
	return false;
}

bool compose_read_bool(const struct ynode *n, const char *what, bool *out,
		       struct diags *d)
{
	return compose_check_scalar(n, what, d) &&
	       (value_bool(n->text, out) ||
		compose_report_value(n, what, "true or false", d));
}

bool compose_read_size(const struct ynode *n, const char *what, int64_t *out,
		       struct diags *d)
{
	return compose_check_scalar(n, what, d) &&
	       (value_bytes(n->text, out) ||
		compose_report_value(n, what, "a size such as 512m or 2g", d));
}

bool compose_read_int(const struct ynode *n, const char *what, int64_t min, int64_t max,
		      int64_t *out, struct diags *d)
{
	char wanted[48] = "a number";
	int64_t any;

	if (value_int(n->text, min, max, out))
		return true;
	if (value_int(n->text, INT64_MIN, INT64_MAX, &any))
		(void)snprintf(wanted, sizeof(wanted), "at %s %lld",
			       any < min ? "least" : "most",
			       (long long)(any < min ? min : max));
	return compose_report_value(n, what, wanted, d);
}

bool compose_read_number(const struct ynode *n, const char *what, int64_t min,
			 int64_t *out, struct diags *d)
{
	char *text; /* 3.0 is 3 */
	bool ok;

	if (!compose_check_scalar(n, what, d))
		return false;
	text = value_print(n);
	ok = value_int(text, min, INT32_MAX, out);
	free(text);
	return ok || compose_report_value(n, what, "a number", d);
}

bool compose_read_texts(const struct ynode *n, const char *what, struct text_list *out,
			struct diags *d)
{
	bool ok = true;

	if (!ynode_is_list(n)) {
		if (!compose_check_scalar(n, what, d))
			return false;
		text_list_add(out, n->text);
		return true;
	}
	yaml_foreach (e, n) {
		if (compose_check_scalar(e->value, what, d))
			text_list_take(out, value_print(e->value));
		else
			ok = false;
	}
	return ok;
}

static bool read_pair_item(const struct ynode *n, const char *what, struct pair_list *out,
			   struct diags *d)
{
	const char *equals;
	char *key;

	if (!compose_check_scalar(n, what, d))
		return false;
	equals = strchr(n->text, '=');
	key = xstrndup(n->text, equals ? (size_t)(equals - n->text) : strlen(n->text));
	pair_list_set(out, key, equals ? equals + 1 : "");
	free(key);
	return true;
}

bool compose_read_pairs(const struct ynode *n, const char *what, struct pair_list *out,
			struct diags *d)
{
	bool ok = true;

	if (ynode_is_scalar(n)) {
		diags_report(d, CODE_WRONG_SHAPE, n,
			     "'%s' must be a mapping or a list of 'name=value', not %s",
			     what, ynode_kind_name(n));
		return false;
	}
	yaml_foreach (e, n) {
		if (!e->key) {
			ok = read_pair_item(e->value, what, out, d) && ok;
		} else if (!ynode_is_scalar(e->value)) {
			diags_report(d, CODE_WRONG_SHAPE, e->value,
				     "'%s' requires a text in '%s', not %s", e->key->text,
				     what, ynode_kind_name(e->value));
			ok = false;
		} else {
			char *text = value_print(e->value);

			pair_list_set(out, e->key->text, text);
			free(text);
		}
	}
	return ok;
}

/* ---- the value of a key, if it is there ---- */

char *compose_read_text(struct compose_reader *r, const struct ynode *map,
			const char *key)
{
	const struct ynode *v = ynode_get(map, key);

	return v && compose_check_scalar(v, key, r->diags) ? xstrdup(v->text) : NULL;
}

void compose_read_flag(struct compose_reader *r, const struct ynode *map, const char *key,
		       bool *out)
{
	const struct ynode *v = ynode_get(map, key);

	if (v)
		(void)compose_read_bool(v, key, out, r->diags);
}

void compose_read_list(struct compose_reader *r, const struct ynode *map, const char *key,
		       struct text_list *out)
{
	const struct ynode *v = ynode_get(map, key);

	if (v)
		(void)compose_read_texts(v, key, out, r->diags);
}

void compose_read_map(struct compose_reader *r, const struct ynode *map, const char *key,
		      struct pair_list *out)
{
	const struct ynode *v = ynode_get(map, key);

	if (!ynode_is_null(v))
		(void)compose_read_pairs(v, key, out, r->diags);
}
