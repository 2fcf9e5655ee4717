/* asset.h - a file that the program carries. packaging/embed.sh makes the source that defines them. */
#ifndef BASE_ASSET_H
#define BASE_ASSET_H

#include "base/base.h"

struct asset {
	const unsigned char *bytes;
	size_t len; /* 0: it was not there when this was built */
};

/* A zero follows its bytes. */
static inline const char *asset_text(const struct asset *a)
{
	return (const char *)a->bytes;
}

#endif
