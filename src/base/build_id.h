/*
 * build_id.h - what tells builds of the same version apart: their commit, and whether the sources
 * were changed. src/packaging/build-id.sh has the forms, and writes the definition.
 */
#ifndef BASE_BUILD_ID_H
#define BASE_BUILD_ID_H

extern const char build_id[];

#endif
