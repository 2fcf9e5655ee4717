/*
 * secret_scan.h - adds the secrets of a text with ${VARIABLES} to base/secret.h. A variable is judged by the place
 * where it is used. The texts are those of the file, before yaml_interpolate().
 * Threads: one for a scan. Fails: never; yaml_interpolate() reports a text that cannot be expanded.
 */
#ifndef YAML_SECRET_SCAN_H
#define YAML_SECRET_SCAN_H

#include "base/yaml/interpolate.h"

struct secret_scan {
	yaml_lookup_fn *lookup;
	void *arg;
	size_t bytes; /* scanned so far; aliases and variables can multiply a file */
};

/* A name, number or path that kchaos records: its variables are harmless. */
void secret_scan_public(struct secret_scan *s, const char *written);
/* The value of a property or variable. */
void secret_scan_setting(struct secret_scan *s, const char *name, const char *written);
/* A command or other free text: its variables are secret. Returns it expanded, or NULL. Caller frees. */
char *secret_scan_text(struct secret_scan *s, const char *written);

/* May a copy of the file have this value? It may if it is a variable without a default, or if it is harmless. */
bool written_setting_is_harmless(const char *name, const char *written);

#endif
