#include "runner/report/document/blocks.h"

#include "base/str.h"
#include "base/utf8.h"

#define BEGIN "<!-- kchaos:begin "
#define END   "<!-- kchaos:end "

/* A block and what follows it up to the next one. */
struct marked_block {
	const char *from, *to; /* with its marks */
	const char *name;      /* behind the mark, up to " -->" */
	size_t name_len;
	const char *next; /* where the text behind it ends */
};

static const char *block_find_line(const char *text, const char *what)
{
	const char *at = strstr(text, what);

	while (at && at > text && at[-1] != '\n')
		at = strstr(at + 1, what);
	return at;
}

static const char *behind_line(const char *p)
{
	p += strcspn(p, "\n");
	return *p ? p + 1 : p;
}

static bool block_has_name(const char *name, const struct marked_block *b)
{
	return strncmp(name, b->name, b->name_len) == 0 &&
	       strncmp(name + b->name_len, " -->", 4) == 0;
}

/* The first block from `text` on. 0: there is none, 1: there is, -1: it does not end. */
static int next_block(const char *text, struct marked_block *b)
{
	const char *end, *again;

	b->from = block_find_line(text, BEGIN);
	if (!b->from)
		return 0;
	b->name = b->from + strlen(BEGIN);
	b->name_len = strcspn(b->name, " \n");
	again = block_find_line(behind_line(b->from), BEGIN);
	end = block_find_line(behind_line(b->from), END);
	if (!end || (again && again < end) || !block_has_name(end + strlen(END), b))
		return -1;
	b->to = behind_line(end);
	b->next = again ? again : b->to + strlen(b->to);
	return 1;
}

static bool find_block(const char *text, const struct marked_block *wanted,
		       struct marked_block *out)
{
	while (next_block(text, out) > 0) {
		if (block_has_name(out->name, wanted))
			return true;
		text = out->to;
	}
	return false;
}

static void block_append_range(struct strbuf *out, const char *from, const char *to)
{
	strbuf_add(out, from, (size_t)(to - from));
}

/* The blocks that follow `b` in `fresh` and that `old` does not have. */
static void add_new_ones(const char *old, const struct marked_block *b,
			 struct strbuf *out)
{
	struct marked_block next, there;
	const char *at = b->to;

	while (next_block(at, &next) > 0 && !find_block(old, &next, &there)) {
		block_append_range(out, next.from, next.next);
		at = next.to;
	}
}

/* Editors of Windows end lines with CR LF: then all of them are to. */
static void add_with_ends_of(const char *old, const char *text, struct strbuf *out)
{
	const char *end = strchr(old, '\n');
	bool has_cr = end && end > old && end[-1] == '\r';

	for (const char *p = text; *p; p++) {
		if (has_cr && *p == '\n' && (p == text || p[-1] != '\r'))
			strbuf_addch(out, '\r');
		strbuf_addch(out, *p);
	}
}

/* Is there nothing but empty lines, and places for one's own words that nobody has filled in? */
static bool text_is_untouched(const char *from, const char *to)
{
	static const char blank[] = ":** _..._";

	for (; from < to; from = behind_line(from)) {
		size_t len = strcspn(from, "\r\n");

		if (len && !(str_starts(from, "> **") && len > strlen(blank) &&
			     str_starts(from + len - strlen(blank), blank)))
			return false;
	}
	return true;
}

static int merge_blocks(const char *path, const char *old, const char *fresh,
			struct strbuf *out, struct err *e)
{
	struct marked_block was, now;
	const char *at = old;
	int rc;

	while ((rc = next_block(at, &was)) > 0) {
		block_append_range(out, at, was.from);
		at = was.to;
		if (!find_block(fresh, &was, &now)) {
			at = text_is_untouched(at, was.next) ? was.next : at;
			continue;
		}
		block_append_range(out, now.from, now.to);
		/* What a person wrote behind the block comes before blocks that are new. */
		block_append_range(out, at, was.next);
		at = was.next;
		add_new_ones(old, &now, out);
	}
	if (rc < 0)
		return err_set(
			e, CODE_OUTPUT_TAKEN,
			"'%s' has a block of kchaos without its end, so kchaos cannot tell what of it is yours: "
			"choose another file with -o, or move it away",
			path);
	strbuf_addstr(out, at);
	return 0;
}

int blocks_merge(const char *path, const char *old, const char *fresh, struct strbuf *out,
		 struct err *e)
{
	struct strbuf merged = STRBUF_INIT;
	int rc;

	old += utf8_mark_length(old, strlen(old));
	if (!block_find_line(old, BEGIN))
		return 0;
	if (!utf8_is_valid(old, strlen(old)))
		return err_set(
			e, CODE_OUTPUT_TAKEN,
			"'%s' is not UTF-8, as what kchaos writes into it is: save "
			"it as UTF-8, or choose another file with -o",
			path);
	rc = merge_blocks(path, old, fresh, &merged, e);
	if (rc == 0)
		add_with_ends_of(old, strbuf_text(&merged), out);
	strbuf_release(&merged);
	return rc < 0 ? -1 : 1;
}
