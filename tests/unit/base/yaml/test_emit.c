#include "base/yaml/emit.h"

#include "unit.h"

static const char *const documents[] = {
	"a: [1, {b: c}, []]\n",
	"a: x, y\nb: ${X:-1}\nc: 'it''s'\nd: '~'\ne: ''\nf: http://a:1/{id}?x#y\n",
	"a: |\n  two\n  lines\nb: \"tab\\t\\u2028\"\nв: да\n",
	"a: &a {x: 1}\nb: {<<: *a, y: 2}\n'<<': text\n",
};

LOOP_TEST(a_tree_comes_back_from_one_line, ARRAY_LEN(documents))
{
	struct strbuf line = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct yaml_doc first, second;

	ck_assert_int_eq(
		yaml_parse(&first, "a", documents[_i], strlen(documents[_i]), &d), 0);
	yaml_add_node(&line, first.root);
	ck_assert_ptr_null(strchr(strbuf_text(&line), '\n'));
	ck_assert_int_eq(yaml_parse(&second, "b", line.buf, line.len, &d), 0);
	ck_assert_msg(ynode_equal(first.root, second.root), "%s", strbuf_text(&line));
	yaml_release(&first);
	yaml_release(&second);
	diags_release(&d);
	strbuf_release(&line);
}
