/*
 * sort.h - sorts data that is almost in order, such as records in the order of their responses.
 *
 * A stable merge sort that skips ordered parts: n comparisons for sorted input, at most
 * n log n for any other. Pure; no allocation for sorted input.
 */
#ifndef BASE_SORT_H
#define BASE_SORT_H

#include "base/base.h"

/* As for qsort(): negative, 0 or positive. */
typedef int compare_fn(const void *a, const void *b);

void sort_nearly(void *base, size_t n, size_t size, compare_fn *cmp);

int int64_compare(const void *x, const void *y);

#endif
