#include "compose/nodes/translation.h"

/* Nodes that share their `image` get one message. */
const struct ynode *translation_place(const struct translation *t)
{
	const struct ynode *image = ynode_get(t->service->map, "image");

	return image ? image : t->service->at;
}

void translation_refuse(struct translation *t, const char *fmt, ...)
{
	struct strbuf why = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&why, fmt, ap);
	va_end(ap);
	diags_report(
		t->reader->diags, CODE_COMPOSE_UNSUPPORTED, translation_place(t),
		"cannot translate from %s to %s: %s, or take an image of the same vendor",
		t->from->images[0], t->to->images[0], strbuf_text(&why));
	strbuf_release(&why);
}

void translation_note(struct translation *t, const char *fmt, ...)
{
	struct strbuf what = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&what, fmt, ap);
	va_end(ap);
	text_list_add_once(&t->summary->changes, strbuf_text(&what));
	strbuf_release(&what);
}

bool makers_share_variables(const struct image_maker *a, const struct image_maker *b)
{
	return strcmp(a->prefix, b->prefix) == 0;
}

bool makers_share_scripts(const struct image_maker *a, const struct image_maker *b)
{
	return strcmp(a->start, b->start) == 0;
}
