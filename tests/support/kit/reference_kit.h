/*
 * reference_kit.h - the pages of docs/ that are written from the program's tables:
 * blocks between marks that a test compares, or writes anew when KCHAOS_ACCEPT is set.
 */
#ifndef TESTS_REFERENCE_KIT_H
#define TESTS_REFERENCE_KIT_H

#include "base/strbuf.h"

/* Between "<!-- NAME: written ... -->" and "<!-- end of NAME -->" the page has this text. */
void reference_block(const char *path, const char *name, const char *text);

#endif
