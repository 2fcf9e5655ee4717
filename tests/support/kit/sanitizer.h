/*
 * sanitizer.h - whether the tests are built with AddressSanitizer or ThreadSanitizer.
 *
 * Their shadow memory multiplies the memory of a program. A large input then no longer fits
 * into the processor's caches where a small one does, and the ratio of their times says
 * nothing about the code. The builds without a sanitizer check such ratios.
 */
#ifndef TESTS_SANITIZER_H
#define TESTS_SANITIZER_H

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define UNIT_IS_SANITIZED 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define UNIT_IS_SANITIZED 1
#endif
#endif

#ifndef UNIT_IS_SANITIZED
#define UNIT_IS_SANITIZED 0
#endif

#endif
