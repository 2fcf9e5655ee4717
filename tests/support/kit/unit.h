/*
 * unit.h - tests that register themselves. The tests of a file are a suite. unit.c runs the suites side by side,
 * each in a process of its own, so they share no files, ports or other names.
 */
#ifndef TESTS_UNIT_H
#define TESTS_UNIT_H

#include "unit_suites.h"

#include <check.h>

/* TEST(name) { ... } */
#define TEST(name) UNIT_TEST(name, unit_unused, 0, 1, 0)

/* The body runs with `_i` from 0 to count - 1. The count is computed after all constructors have run. */
#define LOOP_TEST(name, count) UNIT_TEST(name, _i, 0, count, 0)

/* The body runs with `_i` from first to end - 1. */
#define RANGE_TEST(name, first, end) UNIT_TEST(name, _i, first, end, 0)

/* The test passes only if that signal ends it. */
#define SIGNAL_TEST(name, signal) UNIT_TEST(name, unit_unused, 0, 1, signal)

/* Members of struct unit_settings. They hold for the tests up to the next SUITE(), which inherits none of them. */
#define SUITE(...) UNIT_SETTINGS_AT(__LINE__, __VA_ARGS__)

#define UNIT_TEST(id, index, from, to, by_signal)                                    \
	static void id(int index);                                                   \
	static int id##_end(void)                                                    \
	{                                                                            \
		return (int)(to);                                                    \
	}                                                                            \
	__attribute__((constructor)) static void id##_register(void)                 \
	{                                                                            \
		unit_add(&(struct unit_entry){.test = {#id, id, __FILE__, __LINE__}, \
					      .first = (from),                       \
					      .end = id##_end,                       \
					      .signal = (by_signal)});               \
	}                                                                            \
	static void id([[maybe_unused]] int index)

/* The first of these turns __LINE__ into its number. The last line takes the semicolon. */
#define UNIT_SETTINGS_AT(at, ...) UNIT_SETTINGS(at, __VA_ARGS__)
#define UNIT_SETTINGS(at, ...)                                                          \
	__attribute__((constructor)) static void unit_settings_##at(void)               \
	{                                                                               \
		unit_add(&(struct unit_entry){.test = {.file = __FILE__, .line = (at)}, \
					      .settings = {__VA_ARGS__}});              \
	}                                                                               \
	struct unit_entry

#endif
