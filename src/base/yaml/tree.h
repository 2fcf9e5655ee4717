/*
 * tree.h - a YAML file as a tree of nodes with their places.
 *
 * Every scalar is the text that was written: no type is guessed, so 0777, 22:22 and no stay what
 * they are. Read on purpose: anchors (also used again: the last one counts), aliases, merge keys
 * (<<, unquoted; what is written in the mapping wins), block and flow style. Refused, with the
 * place: duplicate keys, several documents, tags that are not YAML's own, keys that are not
 * texts, an alias inside what it names, and whatever exceeds the limits below. A file that is
 * read for merging (yaml_load_layers()) may have several documents and the tags !reset and
 * !override.
 *
 * Aliases to mappings and lists share the node, so a tree may meet one node more than once; the
 * limit YAML_MAX_NODES counts it each time, hence every walk is short. An alias to a scalar is a
 * node of its own, placed where the alias is.
 * Owner: the document owns its source and all nodes; it may not be moved, nodes point into it.
 * Threads: one, then const (yaml_interpolate() is the only change).
 * Fails: the cause is in the diags.
 */
#ifndef YAML_TREE_H
#define YAML_TREE_H

#include "base/yaml/diag.h"

enum {
	YAML_MAX_NODES = 100 * 1000, /* aliases and merges counted each time */
	YAML_MAX_DEPTH = 64,         /* aliases followed */
	YAML_MAX_SCALAR = 64 * 1024, /* bytes of one text */
	YAML_MAX_ANCHORS = 1000,
};

enum ynode_kind { YNODE_SCALAR, YNODE_MAP, YNODE_LIST };

/* What a value does to the one it is merged over. */
enum ynode_tag {
	YNODE_MERGE,    /* no tag: the two are merged */
	YNODE_RESET,    /* !reset: the key goes, with its old value */
	YNODE_OVERRIDE, /* !override: the new value takes the place of the old one */
};

struct ynode {
	enum ynode_kind kind;
	enum ynode_tag tag;
	struct ypos pos;  /* a block mapping: its first key */
	const char *text; /* a scalar's; "" for the others. Never NULL. */
	bool is_plain;    /* a scalar without quotes (and not | or >) */
	bool is_broken; /* its variables could not be replaced, or what it is merged with is missing:
			   * reported already */
	bool is_null;         /* ~, null or nothing at all, unquoted */
	struct yentry *items; /* in the order of the file, merged ones last */
	size_t len;

	/* Only for tree.c and interpolate.c. */
	char *written;  /* the text as read; NULL if it is another node's (an alias) */
	char *replaced; /* the text after interpolation, or NULL */
	size_t end_line, end_col; /* of a scalar: just behind it in the file, from 1 */
	bool interpolated;        /* once only: "$$x" must not become the value of x */
	bool is_open;             /* still being read: an alias to it would be a cycle */
	size_t weight;            /* nodes in here, aliases followed */
	size_t height;            /* levels in here, aliases followed */
};

struct yentry {
	const struct ynode *key; /* a scalar; NULL in a list */
	struct ynode *value;
};

/* Of the source. */
struct yaml_bytes {
	size_t from, to;
};

struct yaml_doc {
	struct source source;
	struct yaml_bytes *hidden; /* by yaml_hide() */
	size_t n_hidden;
	struct ynode *root;
	struct ynode **nodes; /* all there are */
	size_t n_nodes;
	/* yaml_load_layers(): every document, `root` is the first */
	struct ynode **layers;
	size_t n_layers;
	bool has_tags; /* !reset or !override is somewhere in it */
};

/*
 * Read a file, or a text (copied) that is called `path` in diagnostics. Return 0 with doc->root
 * set - duplicate keys may nevertheless have been reported: look at diags_count_errors() before
 * using it for anything but finding more errors - or -1 if there is nothing to go on with. Call
 * yaml_release() in either case.
 */
int yaml_load(struct yaml_doc *doc, const char *path, struct diags *d);
int yaml_parse(struct yaml_doc *doc, const char *path, const char *text, size_t len,
	       struct diags *d);
void yaml_release(struct yaml_doc *doc);

/*
 * A secret scalar, such as a password: overwritten in the source, so that no diagnostic shows it. Where it is
 * an alias, the text that it names is overwritten, too. The scalar itself keeps its text. To be called before
 * yaml_interpolate().
 */
void yaml_hide(struct yaml_doc *doc, const struct ynode *scalar);
/* The file with "***" in the place of each hidden scalar. Caller frees. */
char *yaml_text_to_show(struct yaml_doc *doc);
/* The same for a file whose documents, and other files, are to be merged. Empty documents are
 * passed over. `text` NULL: reads the file. */
int yaml_load_layers(struct yaml_doc *doc, const char *path, const char *text, size_t len,
		     struct diags *d);

/* The value of a key, or NULL; NULL also when `map` is NULL or no mapping. */
struct ynode *ynode_get(const struct ynode *map, const char *key);

/* The node of the key itself, to point at it; else as ynode_get(). */
const struct ynode *ynode_key(const struct ynode *map, const char *key);

/* Where a scalar is written, with its anchor and quotes. The cursor begins zeroed; it saves reading a long line again. */
struct yaml_cursor {
	size_t line, col, bytes;
};
struct yaml_bytes ynode_bytes(const struct yaml_doc *doc, const struct ynode *scalar,
			      struct yaml_cursor *cursor);

/* A scalar's text before its variables were replaced. */
const char *ynode_written(const struct ynode *n);

bool ynode_is_null(const struct ynode *n); /* also true for NULL */
bool ynode_is_scalar(const struct ynode *n);
bool ynode_is_map(const struct ynode *n);
bool ynode_is_list(const struct ynode *n);

/* "a mapping", "a list", "a text" or "nothing": what was found instead. */
const char *ynode_kind_name(const struct ynode *n);

/*
 * Each entry of a mapping or item of a list, in order; nothing for NULL and scalars:
 *     yaml_foreach (e, map) use(e->key->text, e->value);
 */
const struct yentry *ynode_first(const struct ynode *n);
const struct yentry *ynode_next(const struct ynode *n, const struct yentry *e);
/* NOLINTBEGIN(bugprone-macro-parentheses): e is declared */
#define yaml_foreach(e, node)                                         \
	for (const struct yentry *e = ynode_first(node); (e) != NULL; \
	     (e) = ynode_next((node), (e)))
/* NOLINTEND(bugprone-macro-parentheses) */

/*
 * ---- nodes beside those of a file, for trees that are merged of several ----
 *
 * A new node belongs to the document `owner`, and has the place of the node it was made for, so that an error in it is
 * shown where it was written. The nodes put into it may belong to others that live as long.
 */

/* An empty mapping or list. */
struct ynode *ynode_new(struct yaml_doc *owner, enum ynode_kind kind,
			const struct ynode *place);

/* A text as if it were quoted; `text` is copied. */
struct ynode *ynode_new_text(struct yaml_doc *owner, const char *text,
			     const struct ynode *place);

/* Adds an entry, or with `key` NULL an item; a key that is there gets the new value. */
void ynode_put(struct ynode *to, const struct ynode *key, struct ynode *value);
void ynode_drop(struct ynode *map, const char *key);

/* Another text for a scalar, after its variables were replaced; `text` is copied. */
void ynode_set_text(struct ynode *n, const char *text);

/* What a file would have for a new scalar: its text with variables. */
void ynode_set_written(struct ynode *n, const char *written);

/* The same kind, and texts, keys and values alike; the order of keys does not matter. */
bool ynode_equal(const struct ynode *a, const struct ynode *b);

#endif
