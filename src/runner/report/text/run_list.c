/* run_list.c - summaries of runs as text: a line for each, or one run with its files. */
#include "base/file.h"
#include "base/format.h"
#include "base/layout.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/report/run_summary.h"
#include "runner/report/text/text.h"

#include <dirent.h>
#include <inttypes.h>
#include <sys/stat.h>

/* Names are not cut: the line is as wide as they are. */
enum { NO_WRAP = 100000 };

static const char *run_summary_colour(const struct run_summary *b)
{
	return !b->verdict || strcmp(b->verdict, "inconclusive") == 0 ? YELLOW
	       : strcmp(b->verdict, "pass") == 0                      ? GREEN
								      : RED;
}

/* "fail, 1 of 11", "inconclusive, unfinished series of 6 runs" */
static void run_summary_append_verdict(const struct run_summary *b, struct strbuf *out)
{
	if (b->why) {
		strbuf_addf(out, "cannot be read: %s [%s]", b->why, code_text(b->code));
		return;
	}
	if (b->kind != FOLDER_RUNS)
		strbuf_addstr(out, b->verdict ? b->verdict : b->unjudged);
	if (b->not_held > 0)
		strbuf_addf(out, ", %" PRId64 " of %" PRId64, b->not_held,
			    b->expectations);
	if (folder_has_result(b->kind))
		strbuf_addf(out, ", %s%s of ", b->is_unfinished ? "unfinished " : "",
			    folder_kind_words(b->kind));
	if (folder_holds_runs(b->kind))
		strbuf_addf(out, "%zu run%s", b->n_runs, b->n_runs == 1 ? "" : "s");
}

static void run_summary_add_row(const struct run_summary *b, bool colour,
				struct table *table)
{
	struct strbuf verdict = STRBUF_INIT;

	run_summary_append_verdict(b, &verdict);
	TABLE_ADD(table, path_last(b->dir), b->scenario ? b->scenario : "-",
		  b->why ? "-" : run_summary_when(b, (char[40]){0}, 40),
		  b->length_ns >= 0 ? DURATION_TEXT(b->length_ns) : "-");
	table_add(table, "%s%s%s", colour ? run_summary_colour(b) : "",
		  strbuf_text(&verdict), colour ? PLAIN : "");
	strbuf_release(&verdict);
}

void run_summaries_text(const struct run_summaries *all, bool colour, struct strbuf *out)
{
	struct table table = {.align = "lllrl"};

	TABLE_ADD(&table, "run", "scenario", "began (UTC)", "measured", "verdict");
	for (size_t i = 0; i < all->len; i++)
		run_summary_add_row(&all->run[i], colour, &table);
	table_print(&table, 0, NO_WRAP, out);
}

/* ---- one run ---- */

static void run_summary_add_fact(struct table *table, const char *what, const char *text)
{
	if (text && *text)
		TABLE_ADD(table, what, text);
}

static void cluster_facts(const struct run_summary *b, struct table *table)
{
	const struct topology *t = &b->header.topology;
	struct strbuf nodes = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++)
		strbuf_addf(&nodes, "%s%s", i ? ", " : "", t->nodes[i].name);
	run_summary_add_fact(table, "nodes", strbuf_text(&nodes));
	run_summary_add_fact(table, "image", t->image);
	strbuf_release(&nodes);
}

/* The list of defects of the client library is long, and every report has it. */
static void environment_facts(const struct run_summary *b, struct table *table)
{
	const struct params *env = &b->header.environment;

	run_summary_add_fact(table, "kchaos", b->header.kchaos);
	for (size_t i = 0; i < env->len; i++)
		if (!str_starts(env->item[i].name, "librdkafka artefact") &&
		    strcmp(env->item[i].name, "image") != 0)
			run_summary_add_fact(table, env->item[i].name, env->item[i].text);
}

struct amount {
	size_t files;
	int64_t bytes;
	bool is_folder;
};

/* What was run, and its verdict. */
static void scenario_facts(const struct run_summary *b, struct table *table)
{
	const struct plan *p = &b->header.plan;

	TABLE_ADD(table, "scenario");
	table_add(table, "%s (%s)", p->name, p->file ? p->file : "?");
	run_summary_add_fact(table, "about", p->about);
	run_summary_add_fact(table, "question", p->question);
	TABLE_ADD(table, "began");
	table_add(table, "%s UTC", run_summary_when(b, (char[40]){0}, 40));
	TABLE_ADD(table, "seed", COUNT_TEXT(p->seed), "verdict");
	if (b->verdict) {
		table_add(table, "%s: %s", b->verdict, b->sentence);
		TABLE_ADD(table, "measured", DURATION_TEXT(b->length_ns));
	} else {
		TABLE_ADD(table, b->unjudged);
	}
}

static void several_facts(const struct run_summary *b, struct table *table)
{
	struct strbuf verdict = STRBUF_INIT;

	run_summary_append_verdict(b, &verdict);
	run_summary_add_fact(table, "scenario", b->scenario);
	TABLE_ADD(table, "began");
	table_add(table, "%s UTC", run_summary_when(b, (char[40]){0}, 40));
	TABLE_ADD(table, b->kind == FOLDER_RUNS ? "holds" : "verdict",
		  strbuf_text(&verdict));
	strbuf_release(&verdict);
}

static void run_summary_print_runs(const struct run_summary *b, struct strbuf *out)
{
	struct run_summaries all;

	if (run_summaries_read(&all, b->dir, &(struct err){0}) == 0 && all.len) {
		strbuf_addch(out, '\n');
		run_summaries_text(&all, false, out);
	}
	run_summaries_release(&all);
}

static struct amount amount_of(const char *path);

static void file_row(struct table *table, const char *name, const struct amount *a)
{
	table_add(table, "%s%s", name, a->is_folder ? "/" : "");
	TABLE_ADD(table, BYTES_TEXT(a->bytes));
	if (a->is_folder)
		table_add(table, "%zu file%s", a->files, a->files == 1 ? "" : "s");
	else
		TABLE_ADD(table, "");
}

/* `table`: gets a row for each file and folder in it; NULL: none. */
static struct amount folder_amount(const char *path, struct table *table)
{
	struct amount sum = {.is_folder = true};
	struct dirent **entries;
	int n = scandir(path, &entries, NULL, alphasort);

	for (int i = 0; i < n; i++) {
		if (entries[i]->d_name[0] != '.') {
			char *inner = path_join(path, entries[i]->d_name);
			struct amount a = amount_of(inner);

			sum.files += a.files;
			sum.bytes += a.bytes;
			if (table)
				file_row(table, entries[i]->d_name, &a);
			free(inner);
		}
		free(entries[i]);
	}
	if (n >= 0)
		free(entries);
	return sum;
}

/* A link is not followed: it may lead to a folder above. */
static struct amount amount_of(const char *path)
{
	struct stat st;

	if (lstat(path, &st) < 0)
		return (struct amount){0};
	if (S_ISDIR(st.st_mode))
		return folder_amount(path, NULL);
	return (struct amount){.files = 1, .bytes = st.st_size};
}

static void run_summary_print_files(const struct run_summary *b, size_t width,
				    struct strbuf *out)
{
	struct table table = {.align = "lrl"};
	struct amount all = folder_amount(b->dir, &table);

	all.is_folder = false;
	file_row(&table, "all of it", &all);
	strbuf_addstr(out, "\nfiles\n");
	table_print(&table, INDENT, width, out);
}

void run_summary_text(const struct run_summary *b, int columns, struct strbuf *out)
{
	struct table facts = {.align = "ll"};

	strbuf_addf(out, "%s\n", path_last(b->dir));
	if (folder_holds_runs(b->kind)) {
		several_facts(b, &facts);
	} else {
		scenario_facts(b, &facts);
		cluster_facts(b, &facts);
		environment_facts(b, &facts);
	}
	table_print(&facts, INDENT, layout_columns(columns), out);
	if (folder_holds_runs(b->kind))
		run_summary_print_runs(b, out);
	run_summary_print_files(b, layout_columns(columns), out);
}
