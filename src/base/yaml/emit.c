#include "base/yaml/emit.h"

#include "base/yaml/quote.h"

#include <yaml.h>

static int emit_write(void *out, unsigned char *bytes, size_t len)
{
	strbuf_add(out, bytes, len);
	return 1;
}

static int emit_scalar(yaml_document_t *doc, const struct ynode *n)
{
	const char *text = n->is_null ? "~" : n->text;
	bool is_plain = n->is_plain && !yaml_needs_escapes(text);

	return yaml_document_add_scalar(
		doc, NULL, (const yaml_char_t *)text, (int)strlen(text),
		is_plain                   ? YAML_PLAIN_SCALAR_STYLE
		: yaml_needs_escapes(text) ? YAML_DOUBLE_QUOTED_SCALAR_STYLE
					   : YAML_SINGLE_QUOTED_SCALAR_STYLE);
}

/* NOLINTNEXTLINE(misc-no-recursion): at most YAML_MAX_DEPTH */
static int emit_node(yaml_document_t *doc, const struct ynode *n)
{
	int id;

	if (n->kind == YNODE_SCALAR)
		return emit_scalar(doc, n);
	id = n->kind == YNODE_MAP
		     ? yaml_document_add_mapping(doc, NULL, YAML_FLOW_MAPPING_STYLE)
		     : yaml_document_add_sequence(doc, NULL, YAML_FLOW_SEQUENCE_STYLE);
	yaml_foreach (e, n) {
		int value = emit_node(doc, e->value);

		if (e->key)
			(void)yaml_document_append_mapping_pair(
				doc, id, emit_scalar(doc, e->key), value);
		else
			(void)yaml_document_append_sequence_item(doc, id, value);
	}
	return id;
}

/* Within a list, a scalar gets the quotes that it needs anywhere. libyaml fails only without memory, as the texts are UTF-8. */
void yaml_add_node(struct strbuf *out, const struct ynode *n)
{
	struct strbuf text = STRBUF_INIT;
	yaml_emitter_t emitter;
	yaml_document_t doc;
	int list;

	if (!yaml_emitter_initialize(&emitter) ||
	    !yaml_document_initialize(&doc, NULL, NULL, NULL, 1, 1))
		abort();
	yaml_emitter_set_output(&emitter, emit_write, &text);
	yaml_emitter_set_width(&emitter, -1);
	yaml_emitter_set_unicode(&emitter, 1);
	list = yaml_document_add_sequence(&doc, NULL, YAML_FLOW_SEQUENCE_STYLE);
	(void)yaml_document_append_sequence_item(&doc, list, emit_node(&doc, n));
	if (!yaml_emitter_dump(&emitter, &doc))
		abort();
	yaml_emitter_delete(&emitter);
	strbuf_add(out, strbuf_text(&text) + 1, text.len - strlen("[]\n"));
	strbuf_release(&text);
}
