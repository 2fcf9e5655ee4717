#include "unit_suites.h"

#include "base/mem.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define UNIT_FOLDER "tests/unit/"
#define FILE_PREFIX "test_"

enum { DEFAULT_TIMEOUT = 4 }; /* seconds, as in check */

static struct unit_entry *registered;
static size_t n_registered;

void unit_add(const struct unit_entry *entry)
{
	registered = mem_grow(registered, n_registered, sizeof(*registered));
	registered[n_registered++] = *entry;
}

void unit_registered_suites(struct unit_suites *all)
{
	unit_suites_make(all, registered, n_registered);
}

static int by_place(const void *a, const void *b)
{
	const TTest *x = &((const struct unit_entry *)a)->test;
	const TTest *y = &((const struct unit_entry *)b)->test;
	int order = strcmp(x->file, y->file);

	return order ? order : x->line - y->line;
}

/* tests/unit/runner/report/ci/test_github.c has the suite runner/report/ci/github. */
static char *suite_name(const char *file, const char *word)
{
	const char *top = strstr(file, UNIT_FOLDER);
	const char *folder = top ? top + strlen(UNIT_FOLDER) : file;
	const char *slash = strrchr(folder, '/');
	const char *base = slash ? slash + 1 : folder;
	const char *stem = base;

	if (strncmp(stem, FILE_PREFIX, strlen(FILE_PREFIX)) == 0)
		stem += strlen(FILE_PREFIX);
	return xasprintf("%.*s%.*s%s%s", (int)(base - folder), folder,
			 (int)strcspn(stem, "."), stem, word ? ":" : "",
			 word ? word : "");
}

static struct unit_suite *suite_of(struct unit_suites *all, const struct unit_entry *test)
{
	char *name = suite_name(test->test.file, test->settings.name);

	for (size_t i = all->n; i > 0; i--) {
		if (strcmp(all->items[i - 1].name, name) == 0) {
			free(name);
			return &all->items[i - 1];
		}
	}
	all->items = mem_grow(all->items, all->n, sizeof(*all->items));
	all->items[all->n] = (struct unit_suite){.name = name};
	return &all->items[all->n++];
}

static void add_test(struct unit_suites *all, const struct unit_entry *test)
{
	struct unit_suite *s = suite_of(all, test);

	if (test->end() <= test->first)
		strbuf_addf(&all->mistakes, "%s:%d: the loop of %s is empty\n",
			    test->test.file, test->test.line, test->test.name);
	s->is_long |= test->settings.is_long;
	s->tests = mem_grow(s->tests, s->n_tests, sizeof(*s->tests));
	s->tests[s->n_tests++] = *test;
}

static bool is_followed_in_file(const struct unit_entry *e, const struct unit_entry *end)
{
	return e + 1 < end && strcmp(e->test.file, e[1].test.file) == 0;
}

void unit_suites_make(struct unit_suites *all, struct unit_entry *entries, size_t n)
{
	struct unit_settings settings = {0};

	*all = (struct unit_suites){.mistakes = STRBUF_INIT};
	qsort(entries, n, sizeof(*entries), by_place);
	for (struct unit_entry *e = entries; e < entries + n; e++) {
		bool is_followed = is_followed_in_file(e, entries + n);

		if (!e->test.fn) {
			settings = e->settings;
			if (!is_followed || !e[1].test.fn)
				strbuf_addf(&all->mistakes,
					    "%s:%d: no test follows this SUITE()\n",
					    e->test.file, e->test.line);
		} else if (!settings.is_skipped) {
			e->settings = settings;
			add_test(all, e);
		}
		if (!is_followed)
			settings = (struct unit_settings){0};
	}
}

void unit_suites_release(struct unit_suites *all)
{
	for (size_t i = 0; i < all->n; i++) {
		free(all->items[i].name);
		free(all->items[i].tests);
	}
	free(all->items);
	strbuf_release(&all->mistakes);
}

static const struct unit_entry *joined_test;
static int *joined_row;

static unsigned seconds_for_row(const struct unit_entry *e)
{
	const char *factor = getenv("CK_TIMEOUT_MULTIPLIER");
	int seconds = e->settings.timeout ? e->settings.timeout : DEFAULT_TIMEOUT;

	return (unsigned)(seconds * (factor ? strtod(factor, NULL) : 1));
}

static void run_rows(UNUSED int index)
{
	const struct unit_entry *e = joined_test;
	int end = e->end();

	(void)signal(SIGALRM, SIG_DFL);
	for (int row = e->first; row < end; row++) {
		*joined_row = row;
		(void)alarm(seconds_for_row(e));
		_mark_point(e->test.file, e->test.line);
		if (e->settings.setup)
			e->settings.setup();
		e->test.fn(row);
		if (e->settings.teardown)
			e->settings.teardown();
	}
}

static TCase *case_for(const struct unit_entry *e)
{
	TCase *c = tcase_create(e->test.name);

	if (e->settings.tags)
		tcase_set_tags(c, e->settings.tags);
	return c;
}

Suite *unit_test_for_check(const struct unit_suite *suite, size_t test, int first)
{
	const struct unit_entry *e = &suite->tests[test];
	Suite *s = suite_create(suite->name);
	TCase *c = case_for(e);

	tcase_add_checked_fixture(c, e->settings.setup, e->settings.teardown);
	if (e->settings.timeout)
		tcase_set_timeout(c, e->settings.timeout);
	tcase_add_loop_test_raise_signal(c, &e->test, e->signal, first, e->end());
	suite_add_tcase(s, c);
	return s;
}

Suite *unit_joined_rows_for_check(const struct unit_suite *suite, size_t test, int *row)
{
	static TTest joined;
	const struct unit_entry *e = &suite->tests[test];
	Suite *s = suite_create(suite->name);
	TCase *c = case_for(e);

	joined_test = e;
	joined_row = row;
	joined = e->test;
	joined.fn = run_rows;
	tcase_set_timeout(c, 0); /* each row has its own */
	tcase_add_test(c, &joined);
	suite_add_tcase(s, c);
	return s;
}
