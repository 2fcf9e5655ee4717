/*
 * unit.h - each test file registers its own suite with UNIT_SUITE(fn); unit.c runs them
 * side by side, each in a process of its own. So suites share no files, ports or other names.
 * Tag: "dies" (needs fork).
 */
#ifndef TESTS_UNIT_H
#define TESTS_UNIT_H

#include <check.h>
#include <stdbool.h>

void unit_register(Suite *(*make)(void), const char *file, bool is_long);

#define UNIT_SUITE_OF(fn, is_long)                                   \
	__attribute__((constructor)) static void register_##fn(void) \
	{                                                            \
		unit_register(fn, __FILE__, is_long);                \
	}

#define UNIT_SUITE(fn)      UNIT_SUITE_OF(fn, false)
#define UNIT_LONG_SUITE(fn) UNIT_SUITE_OF(fn, true) /* it takes 10 s or more */

#endif
