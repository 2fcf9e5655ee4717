/* shipped.h - where the scripts that come with kchaos are, for messages that name one. Threads: any. */
#ifndef BASE_SHIPPED_H
#define BASE_SHIPPED_H

struct shipped_script {
	char text[256];
};

/* "compose/image/get.sh" as it is called from here, in quotes: in a clone, or installed. If it is in neither place,
 * the text says that it is part of the sources. */
struct shipped_script shipped_script_find(const char *name);

#endif
