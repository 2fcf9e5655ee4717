/* The variants of --vary. */
#include "cli/process/experiments.h"

#include "unit.h"

static const struct {
	const char *first, *second, *variants;
} varied_options[] = {
	{"acks=1,all", NULL, "acks=1 |acks=all |"},
	{"acks=1, all", "N=1,2", "acks=1 N=1 |acks=1 N=2 |acks=all N=1 |acks=all N=2 |"},
	{"image=a/k:3.9,a/k:4", NULL, "image=a/k:3.9 |image=a/k:4 |"},
	{"brokers,controllers:x=true", NULL, "brokers:x=true |controllers:x=true |"},
	{"topic/t:p=compact\\,delete,delete", NULL,
	 "topic/t:p=compact,delete |topic/t:p=delete |"},
	{"acks=1", NULL, NULL},
	{"acks", NULL, NULL},
	{"=1,2", NULL, NULL},
	{"a=1,2", "a=3,4", NULL},
	{"a=1,2,3,4,5,6", "b=1,2,3,4,5", NULL},
};

TEST(which_role_gives_a_variant_for_each_role)
{
	const char *name = "scenarios/unclean-role.yaml";
	struct cli cli = {.args = &name, .n_args = 1};
	struct variants all;
	struct err e = {0};

	ck_assert(experiment_asks_role(&cli));
	ck_assert_int_eq(variants_of_scenario(&cli, name, &all, &e), 0);
	ck_assert_uint_eq(all.len, 2);
	ck_assert_str_eq(all.at[0].items[0],
			 "brokers:unclean.leader.election.enable=true");
	ck_assert_str_eq(all.at[1].items[0],
			 "controllers:unclean.leader.election.enable=true");
	variants_release(&all);
	cli.count[OPTION_KEEP] = 1;
	ck_assert_int_eq(experiment_check_series(&cli, &e), -1);
	cli.is_in_series = true;
	ck_assert(!experiment_asks_role(&cli));
}

LOOP_TEST(each_combination_is_a_variant, ARRAY_LEN(varied_options))
{
	struct strbuf text = STRBUF_INIT;
	struct text_list varied = {0};
	struct variants all;
	struct err e = {0};

	text_list_add(&varied, varied_options[_i].first);
	if (varied_options[_i].second)
		text_list_add(&varied, varied_options[_i].second);
	ck_assert_int_eq(variants_parse(&varied, &all, &e),
			 varied_options[_i].variants ? 0 : -1);
	for (size_t i = 0; i < all.len; i++) {
		for (size_t k = 0; k < all.at[i].len; k++)
			strbuf_addf(&text, "%s ", all.at[i].items[k]);
		strbuf_addch(&text, '|');
	}
	ck_assert_pstr_eq(e.kind == ERR_USAGE ? NULL : strbuf_text(&text),
			  varied_options[_i].variants);
	strbuf_release(&text);
	variants_release(&all);
	text_list_release(&varied);
}
