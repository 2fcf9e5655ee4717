/* unit_suites.h - what the macros of unit.h have registered, sorted into suites. */
#ifndef TESTS_UNIT_SUITES_H
#define TESTS_UNIT_SUITES_H

#include "base/strbuf.h"

#include <check.h>
#include <stddef.h>

struct unit_settings {
	const char *name;       /* of a further suite of the file: FOLDER/FILE:name */
	void (*setup)(void);    /* before each test, in its process */
	void (*teardown)(void); /* after each test that has passed */
	int timeout;            /* seconds for each test; 0: check's default */
	const char *tags; /* "dies": the test, and each row, needs a process of its own */
	bool is_long;     /* the suite takes 10 s or more, and begins at once */
	bool is_skipped;  /* the tests cannot run in this build or on this system */
};

/* A test, or a SUITE(), whose `test` has only a file and a line. */
struct unit_entry {
	TTest test;
	int signal;
	int first;
	int (*end)(void);
	struct unit_settings settings;
};

struct unit_suite {
	char *name;
	bool is_long;
	struct unit_entry *tests; /* in the order of their lines, with their settings */
	size_t n_tests;
};

struct unit_suites {
	struct unit_suite *items;
	size_t n;
	struct strbuf
		mistakes; /* one line for each; tests would not run as they are written */
};

void unit_add(const struct unit_entry *entry);
void unit_registered_suites(struct unit_suites *all);

/* Sorts the entries, too. */
void unit_suites_make(struct unit_suites *all, struct unit_entry *entries, size_t n);
void unit_suites_release(struct unit_suites *all);

/* A test with its rows from `first` on, each in its own process. It is a case of its own name, so that CK_RUN_CASE selects it. */
Suite *unit_test_for_check(const struct unit_suite *suite, size_t test, int first);

/* All its rows in one process, which writes the row that it has reached to `row`, and ends at the first that fails. */
Suite *unit_joined_rows_for_check(const struct unit_suite *suite, size_t test, int *row);

#endif
