#include "base/base.h"
#include "runner/record/json_line.h"
#include "unit.h"

static const char *const lines[] = {
	"{\"t\":-12,\"a\":[0,true,false,null,{},[]],\"b\":{\"c\":\"x y\",\"\":\"\"}}\n",
	"{\"a\":1,\"b\":2}",
	"{\"a\":999999999999999999,\"b\":9223372036854775807,\"c\":-9223372036854775808}",
	"{\"a\":1.5,\"b\":\"\\n\\u00e9 я\"}",
	"{\"a\":[[[[[[[[[[1]]]]]]]]]]}",
	"{\"a key of more than sixty-four letters, which no line of kchaos has\":1}",
	"[1]",
};

static void read_as_jansson_does(const char *line, size_t n)
{
	json_error_t ours = {0}, theirs = {0};
	json_t *read = json_line_read(line, n, &ours);
	json_t *wanted = json_loadb(line, n, JSON_REJECT_DUPLICATES, &theirs);

	if (wanted ? !json_equal(read, wanted)
		   : read || strcmp(ours.text, theirs.text) != 0)
		ck_abort_msg("%.*s", (int)n, line);
	json_decref(read);
	json_decref(wanted);
}

LOOP_TEST(a_line_reads_as_by_jansson_when_cut_or_changed_anywhere, ARRAY_LEN(lines))
{
	static const char others[] = "\"\\{}[],:09-.eEa \n\x01\x7f\xff"; /* and its NUL */
	size_t n = strlen(lines[_i]);
	char changed[100];

	for (size_t len = 0; len <= n; len++)
		read_as_jansson_does(lines[_i], len);
	for (size_t at = 0; at < n; at++) {
		for (size_t k = 0; k < sizeof(others); k++) {
			memcpy(changed, lines[_i], n);
			changed[at] = others[k];
			read_as_jansson_does(changed, n);
		}
	}
}
