/*
 * await.h - waits for what another thread or process does. A test that sleeps instead fails on a
 * busy machine.
 */
#ifndef TESTS_AWAIT_H
#define TESTS_AWAIT_H

#include <check.h>
#include <unistd.h>

/* At least 30 s in all: only a defect takes as long. */
enum { AWAIT_POLL_US = 2000, AWAIT_POLLS = 15000 };

/* Returns when the condition holds; it is evaluated again and again. Else the test fails. */
#define AWAIT(condition)                                                           \
	do {                                                                       \
		for (int polls_ = 0; !(condition); polls_++) {                     \
			if (polls_ == AWAIT_POLLS)                                 \
				ck_abort_msg("waited in vain for %s", #condition); \
			(void)usleep(AWAIT_POLL_US);                               \
		}                                                                  \
	} while (0)

#endif
