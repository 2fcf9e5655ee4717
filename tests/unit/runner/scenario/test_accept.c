/* The findings that a scenario accepts. */
#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#define CAPTURED "capture: true\naccept: "
#define CRASH    "{finding: crash, service: api}"

static const struct {
	/* `said` NULL: it is valid */
	const char *text, *said;
} accept_cases[] = {
	{CAPTURED "[" CRASH ", {finding: crash, service: b, reason: later}]", NULL},
	{CAPTURED "[]", NULL},
	{"accept: [" CRASH "]", "add 'capture: true'"},
	{CAPTURED "[{finding: dual-writes, service: a}]", "did you mean 'dual-write'?"},
	{CAPTURED "[{finding: everything, service: a}]", "known: crash, exit"},
	{CAPTURED "[{finding: crash}]", "'service'"},
	{CAPTURED "[{finding: crash, service: ''}]", "'service'"},
	{CAPTURED "[{finding: crash, service: a, reason: \"\\e\"}]", "control"},
	{CAPTURED "[" CRASH ", " CRASH "]", "already accepted"},
	{CAPTURED "[crash]", "'accept'"},
	{CAPTURED "[{}]", "'finding'"},
	{CAPTURED "[{finding: ~, service: ~}]", "'finding'"},
	{CAPTURED "[~]", "is a mapping"},
	{CAPTURED "[{finding: unclean-election, reason: metrics}]", NULL},
	{"accept: [{finding: unclean-elections}]", "did you mean 'unclean-election'?"},
	{"accept: [{finding: unclean-election, service: a}]", "leave out 'service'"},
};

LOOP_TEST(each_item_is_checked, ARRAY_LEN(accept_cases))
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\nphases: [{name: p, for: 1s}]\n%s\n",
		accept_cases[_i].text);
	const struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	const char *want = accept_cases[_i].said;
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s;
	int rc = scenario_parse(&s, &src, &d);

	diags_text(&d, &said);
	ck_assert_msg(want ? rc < 0 && strstr(strbuf_text(&said), want) : rc == 0, "%s",
		      strbuf_text(&said));
	scenario_release(&s);
	diags_release(&d);
	strbuf_release(&said);
	free(text);
}
