#include "application/stores/snapshot.h"

#include "application/stores/row.h"
#include "application/stores/script.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "model/plan/path.h"

struct snapshot_table {
	/* its database, a tab and its name */
	const char *name;
	/* by digest */
	struct stored_row *rows;
	size_t len;
};

static int snapshot_compare_rows(const void *left, const void *right)
{
	const struct stored_row *a = left, *b = right;

	return (a->digest > b->digest) - (a->digest < b->digest);
}

static int snapshot_compare_tables(const void *left, const void *right)
{
	return strcmp(((const struct snapshot_table *)left)->name,
		      ((const struct snapshot_table *)right)->name);
}

static const char *snapshot_table_name(const char *with_database)
{
	return strchr(with_database, '\t') ? strchr(with_database, '\t') + 1
					   : with_database;
}

void store_snapshot_parse(struct store_snapshot *s, int64_t now_s)
{
	struct snapshot_table *t = NULL;
	const char *columns = "";
	char *rest = s->text.buf;

	for (const char *line; (line = strsep(&rest, "\n"));) {
		if (str_starts(line, TABLE_MARK)) {
			t = GROW(s->tables, s->n_tables);
			t->name = line + strlen(TABLE_MARK);
		} else if (str_starts(line, LARGE_MARK)) {
			t = NULL;
			text_list_add(&s->large,
				      snapshot_table_name(line + strlen(LARGE_MARK)));
		} else if (str_starts(line, COLUMNS_MARK)) {
			columns = line + strlen(COLUMNS_MARK);
		} else if (t && *line) {
			*GROW(t->rows, t->len) = (struct stored_row){.columns = columns,
								     .values = line};
			stored_row_digest(&t->rows[t->len - 1], now_s);
		}
	}
	for (size_t i = 0; i < s->n_tables; i++)
		if (s->tables[i].len)
			qsort(s->tables[i].rows, s->tables[i].len,
			      sizeof(struct stored_row), snapshot_compare_rows);
	if (s->n_tables)
		qsort(s->tables, s->n_tables, sizeof(*s->tables),
		      snapshot_compare_tables);
}

void store_snapshot_release(struct store_snapshot *s)
{
	for (size_t i = 0; i < s->n_tables; i++)
		free(s->tables[i].rows);
	free(s->tables);
	text_list_release(&s->large);
	strbuf_release(&s->text);
	*s = (struct store_snapshot){0};
}

/* ---- comparing ---- */

/* The rows of `t` beyond those that `other` has, too. The caller frees `rows`. */
static struct snapshot_table snapshot_subtract(const struct snapshot_table *t,
					       const struct snapshot_table *other)
{
	struct snapshot_table rest = {0};

	for (size_t i = 0, k = 0; i < t->len; i++) {
		while (k < other->len && other->rows[k].digest < t->rows[i].digest)
			k++;
		if (k < other->len && other->rows[k].digest == t->rows[i].digest)
			k++;
		else
			*GROW(rest.rows, rest.len) = t->rows[i];
	}
	return rest;
}

/* It does not depend on their order. */
static uint64_t snapshot_sum_without_ids(const struct snapshot_table *t)
{
	uint64_t sum = t->len;

	for (size_t i = 0; i < t->len; i++) {
		uint64_t x = t->rows[i].digest_without_id * UINT64_C(0x9e3779b97f4a7c15);

		sum += x ^ x >> 31;
	}
	return sum;
}

static bool snapshot_rows_tell_of_repeats(const struct snapshot_table *t)
{
	for (size_t i = 0; i < t->len; i++)
		if (!stored_row_tells_of_repeat(&t->rows[i]))
			return false;
	return true;
}

static void snapshot_choose_example(const struct snapshot_table *gone,
				    const struct snapshot_table *come,
				    struct table_change *c)
{
	const struct stored_row *before = gone->len ? gone->rows : NULL,
				*after = come->len ? come->rows : NULL;

	for (size_t i = 1; before && after && i < come->len; i++)
		if (stored_rows_likeness(before, &come->rows[i]) >
		    stored_rows_likeness(before, after))
			after = &come->rows[i];
	c->before = before ? stored_row_text(before, after) : xstrdup("");
	c->after = after ? stored_row_text(after, before) : xstrdup("");
}

static void snapshot_compare_table(const char *name, const struct snapshot_table *before,
				   const struct snapshot_table *after,
				   struct table_changes *out)
{
	struct snapshot_table gone = snapshot_subtract(before, after),
			      come = snapshot_subtract(after, before);

	if (snapshot_sum_without_ids(&gone) != snapshot_sum_without_ids(&come)) {
		struct table_change *c = GROW(out->at, out->len);

		c->database = xstrndup(name, strcspn(name, "\t"));
		c->table = xstrdup(snapshot_table_name(name));
		secret_exempt(c->table);
		c->rows = gone.len > come.len ? gone.len : come.len;
		c->is_bookkeeping = table_only_keeps_trail(c->table) ||
				    (!gone.len && snapshot_rows_tell_of_repeats(&come));
		snapshot_choose_example(&gone, &come, c);
	}
	free(gone.rows);
	free(come.rows);
}

static const struct snapshot_table *snapshot_find(const struct store_snapshot *s,
						  const struct snapshot_table *like)
{
	return s->n_tables ? bsearch(like, s->tables, s->n_tables, sizeof(*s->tables),
				     snapshot_compare_tables)
			   : NULL;
}

void store_snapshot_compare(const struct store_snapshot *before,
			    const struct store_snapshot *after, struct table_changes *out)
{
	static const struct snapshot_table empty;

	for (size_t i = 0; i < after->n_tables; i++) {
		const struct snapshot_table *t = &after->tables[i],
					    *old = snapshot_find(before, t);

		if (old || !text_list_has(&before->large, snapshot_table_name(t->name)))
			snapshot_compare_table(t->name, old ? old : &empty, t, out);
	}
	for (size_t i = 0; i < before->n_tables; i++) {
		const struct snapshot_table *t = &before->tables[i];

		if (!snapshot_find(after, t) &&
		    !text_list_has(&after->large, snapshot_table_name(t->name)))
			snapshot_compare_table(t->name, t, &empty, out);
	}
}

void table_changes_release(struct table_changes *c)
{
	for (size_t i = 0; i < c->len; i++) {
		free(c->at[i].database);
		free(c->at[i].table);
		free(c->at[i].before);
		free(c->at[i].after);
	}
	free(c->at);
	*c = (struct table_changes){0};
}
