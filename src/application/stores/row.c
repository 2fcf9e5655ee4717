#include "application/stores/row.h"

#include "base/hash.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "base/utf8.h"
#include "base/word_list.h"

#include <ctype.h>

#define ROW_DIGITS "0123456789"

enum { ROW_NAME_MAX = 128, ROW_SHOWN_COLUMNS = 4, ROW_SHOWN_CHARS = 40 };

/* One column of a row, in turn. */
struct row_cell {
	const char *columns, *values;
	char name[ROW_NAME_MAX];
	const char *value;
	size_t len;
};

static struct row_cell row_cells(const struct stored_row *r)
{
	return (struct row_cell){.columns = r->columns, .values = r->values};
}

static bool row_next_cell(struct row_cell *c)
{
	size_t n = strcspn(c->columns, "\t");

	if (!c->values)
		return false;
	(void)snprintf(c->name, sizeof(c->name), "%.*s",
		       (int)(n < ROW_NAME_MAX ? n : ROW_NAME_MAX - 1), c->columns);
	c->columns += n + (c->columns[n] != '\0');
	c->value = c->values + strspn(c->values, " ");
	c->len = strcspn(c->value, "\t");
	c->values = c->value[c->len] ? c->value + c->len + 1 : NULL;
	return true;
}

/* A correct reader may change these when it gets a record again. */
static bool column_is_bookkeeping(const char *name)
{
	return name_ends_with_word(
		       name,
		       "at on by time timestamp ts date updated modified version revision etag v tries retries seen deliveries") ||
	       name_has_word(
		       name,
		       "attempt attempts retry redelivery redelivered redeliveries duplicate duplicates trace span worker hostname instance");
}

/* ---- what counts of a value ---- */

/* The length of "2027-01-04T19:30:11.25" at its start; 0: it has none. */
static size_t row_date_length(const char *at)
{
	static const char shape[] = "0000-00-00T00:00";

	for (size_t i = 0; shape[i]; i++)
		if (shape[i] == '0'
			    ? !isdigit((unsigned char)at[i])
			    : at[i] != shape[i] && !(shape[i] == 'T' && at[i] == ' '))
			return 0;
	return strlen(shape) + strspn(at + strlen(shape), ROW_DIGITS ":.");
}

/* The same for seconds since 1970, or their thousandths, within a day of now. */
static size_t row_epoch_length(const char *at, int64_t now_s)
{
	enum { SECONDS_DIGITS = 10, DAY_S = 86400 };
	size_t digits = strspn(at, ROW_DIGITS);
	int64_t seconds = 0;

	if (digits < SECONDS_DIGITS || (digits - SECONDS_DIGITS) % 3)
		return 0;
	for (size_t i = 0; i < SECONDS_DIGITS; i++)
		seconds = seconds * 10 + at[i] - '0';
	return llabs(seconds - now_s) < DAY_S ? strspn(at, ROW_DIGITS ".") : 0;
}

/* The same for a member of JSON that is bookkeeping: "version": 3 */
static size_t row_member_length(const char *at)
{
	char name[ROW_NAME_MAX];
	size_t n = 0;

	if (*at != '"')
		return 0;
	while (n + 1 < sizeof(name) &&
	       (isalnum((unsigned char)at[n + 1]) || at[n + 1] == '_'))
		n++;
	if (!str_starts(at + 1 + n, "\":"))
		return 0;
	(void)snprintf(name, sizeof(name), "%.*s", (int)n, at + 1);
	return column_is_bookkeeping(name) ? strcspn(at, ",{}[\t") : 0;
}

static uint64_t row_cell_digest(const struct row_cell *c, int64_t now_s)
{
	uint64_t digest = 1;

	for (const char *at = c->name; *at; at++)
		digest = hash_number(digest, (unsigned char)*at);
	for (size_t i = 0; i < c->len;) {
		const char *at = c->value + i;
		size_t skipped = row_member_length(at);

		if (isdigit((unsigned char)*at) &&
		    (i == 0 || !isalnum((unsigned char)at[-1])))
			skipped = row_date_length(at) + row_epoch_length(at, now_s);
		if (!skipped)
			digest = hash_number(digest, (unsigned char)*at);
		i += skipped ? skipped : 1;
	}
	return digest ^ digest >> 29;
}

/* A sum, because a document may have its members in another order. */
void stored_row_digest(struct stored_row *r, int64_t now_s)
{
	r->digest = r->digest_without_id = 0;
	for (struct row_cell c = row_cells(r); row_next_cell(&c);) {
		uint64_t digest = column_is_bookkeeping(c.name)
					  ? 0
					  : row_cell_digest(&c, now_s);

		r->digest += digest;
		r->digest_without_id += word_list_has("id _id ID", c.name) ? 0 : digest;
	}
}

/* ---- showing ---- */

static bool row_has_cell(const struct stored_row *r, const struct row_cell *wanted)
{
	for (struct row_cell c = row_cells(r); row_next_cell(&c);)
		if (strcmp(c.name, wanted->name) == 0)
			return c.len == wanted->len &&
			       memcmp(c.value, wanted->value, c.len) == 0;
	return false;
}

size_t stored_rows_likeness(const struct stored_row *a, const struct stored_row *b)
{
	struct row_cell x = row_cells(a), y = row_cells(b);
	size_t leading = 0, all = 0;

	for (size_t n = 0; row_next_cell(&x) && row_next_cell(&y); n++)
		if (x.len == y.len && memcmp(x.value, y.value, x.len) == 0) {
			leading += leading == n;
			all++;
		}
	return (leading << 16) + all;
}

static void row_add_cell(struct strbuf *out, const struct row_cell *c)
{
	char *value = xstrndup(c->value, c->len), *masked = secret_mask_output(value);

	secret_exempt(c->name);
	strbuf_addstr(out, out->len ? ", " : "");
	utf8_add_escaped(out, c->name, ROW_SHOWN_CHARS);
	strbuf_addch(out, '=');
	utf8_add_escaped(
		out,
		name_has_word(
			c->name,
			"password passwd secret token salt hash credential credentials card cvv ssn iban email phone")
			? SECRET_MASK
			: masked,
		ROW_SHOWN_CHARS);
	free(value);
	free(masked);
}

char *stored_row_text(const struct stored_row *r, const struct stored_row *other)
{
	struct strbuf out = STRBUF_INIT;
	size_t n = 0;

	for (struct row_cell c = row_cells(r);
	     n < ROW_SHOWN_COLUMNS && row_next_cell(&c);)
		if (!n || (!column_is_bookkeeping(c.name) &&
			   !(other && row_has_cell(other, &c)))) {
			row_add_cell(&out, &c);
			n++;
		}
	return strbuf_detach(&out);
}

bool stored_row_tells_of_repeat(const struct stored_row *r)
{
	return name_has_word(r->values,
			     "duplicate duplicated skipped ignored already redelivered");
}
