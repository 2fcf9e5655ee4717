/*
 * schema.h - JSON Schemas (2020-12): of the scenario file, from the tables it is read by (schema.c); of
 * what kchaos writes, from the tables that write it (schema_output.c).
 *
 * For editors and independent validators. That of the scenario says what each place may hold by itself; what several places must say
 * together (a phase that an expectation names, nodes that there are) only `kchaos validate` knows.
 * A value with a ${VARIABLE} in it may stand anywhere a scalar may.
 */
#ifndef HELP_SCHEMA_H
#define HELP_SCHEMA_H

struct json_t;
struct json_table;

/* What `kchaos schema NAME` prints. */
struct schema_row {
	const char *name; /* NULL ends the table */
	const char *title;
	/* One of these has the described data. */
	/* fills `defs`, which the result refers to */
	struct json_t *(*make)(struct json_t *defs);
	const struct json_table *table;   /* an object */
	const struct json_table *list_of; /* a list of objects */
};
extern struct schema_row schema_rows[];
/* A product adds its rows before main(). `before` names a row of schema_output.c. */
void schema_row_insert(struct schema_row row, const char *before);

/* Indented, with a line end. Caller frees. */
char *schema_text(const struct schema_row *row);

#endif
