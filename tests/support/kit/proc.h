/* proc.h - tests that look at processes through /proc are left out where there is none. */
#ifndef TESTS_PROC_H
#define TESTS_PROC_H

#include <unistd.h>

static inline bool unit_has_proc(void)
{
	return access("/proc/self", F_OK) == 0;
}

#endif
