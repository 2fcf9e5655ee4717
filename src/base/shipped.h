/* shipped.h - where the files that come with kchaos are. Threads: any. */
#ifndef BASE_SHIPPED_H
#define BASE_SHIPPED_H

/*
 * The path of a shipped file or folder, given by its path in the sources: "scenarios", "docs/ci/github.yml". It is in
 * the installation or the clone that the running program belongs to. For a program that was copied elsewhere, it is in
 * KCHAOS_DATADIR or else in the current folder. Never NULL; the file may be missing. Caller frees.
 */
char *shipped_path(const char *name);

/* The same for the program in the file `program`, which may be NULL. */
char *shipped_path_of(const char *program, const char *name);

/* "lib/kchaos" below the folder that has the running program's bin/. NULL: there is no such file. Caller frees. */
char *shipped_below_prefix(const char *name);

struct shipped_script {
	char text[256];
};

/* "compose/image/get.sh" as it is called from here, in quotes: in a clone, or installed. If it is in neither place,
 * the text says that it is part of the sources. */
struct shipped_script shipped_script_find(const char *name);

#endif
