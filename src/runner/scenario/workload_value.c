/* workload_value.c - the content of the records that a workload writes (`value`). */
#include "runner/scenario/build.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"

enum { VALUE_FILE_MAX = 64 * 1024 };

/* The stamp must fit into a value, and by default the client refuses records of more than a million bytes. */
static const struct bound value_bounds[] = {
	{"size", 64, INT64_C(900) * 1024, "64B to 900KiB"},
	{0},
};

static const struct {
	const char *name; /* first member: str_nearest() walks these */
	enum value_kind kind;
} value_words[] = {
	{"payment", VALUE_PAYMENT},
	{"click", VALUE_CLICK},
	{"log", VALUE_LOG},
};

static void read_value_word(struct build *b, const struct ynode *at, const char *word,
			    struct workload_plan *w)
{
	struct strbuf hint = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(value_words); i++) {
		if (strcmp(value_words[i].name, word) != 0)
			continue;
		w->value = value_words[i].kind;
		return;
	}
	diags_report(
		b->diags, CODE_RECORD_TEMPLATE, at,
		"'value' must be payment, click, log, {size: 1KiB} or {file: PATH}, not '%.40s'%s",
		word,
		did_you_mean(word, value_words, ARRAY_LEN(value_words),
			     sizeof(value_words[0]), &hint));
	strbuf_release(&hint);
}

static void read_value_file(struct build *b, const struct ynode *at, const char *name,
			    struct workload_plan *w)
{
	char *path = path_join(b->dir, name);
	struct strbuf text = STRBUF_INIT;
	struct err why = {0};

	w->value = VALUE_FILE;
	if (b->src->trust_files)
		goto out;
	if (file_read(path, VALUE_FILE_MAX, &text, &why) < 0)
		diags_report(b->diags, why.code, at, "%s", why.msg);
	else if (text.len == 0 || memchr(text.buf, '\0', text.len))
		diags_report(b->diags, CODE_RECORD_TEMPLATE, at, "'%s' is %s", path,
			     text.len ? "not a text" : "empty");
out:
	w->value_file = strbuf_detach(&text);
	free(path);
}

static void read_value_map(struct build *b, const struct ynode *map,
			   struct workload_plan *w)
{
	struct params p = {0};
	const char *file;

	if (read_fields(b, map, value_fields, value_bounds, "value", &p) &&
	    read_one_of(b, map, map, "size|file", "value")) {
		file = params_text(&p, "file", NULL);
		w->value = VALUE_SIZE;
		w->value_bytes = params_num(&p, "size", 0);
		if (file)
			read_value_file(b, ynode_get(map, "file"), file, w);
	}
	params_release(&p);
}

void read_workload_value(struct build *b, const struct ynode *map, const struct params *p,
			 struct workload_plan *w)
{
	const struct ynode *at = ynode_get(map, "value");

	if (ynode_is_map(at))
		read_value_map(b, at, w);
	else if (!ynode_is_list(at)) /* a list was refused by its type */
		read_value_word(b, at, params_text(p, "value", "payment"), w);
}
