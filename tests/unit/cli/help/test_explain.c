/* What explains itself: every row of every table is a term, and every term can be explained. */
#include "base/layout.h"
#include "base/mem.h"
#include "cli/help/codes.h"
#include "cli/help/explain.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/expectation.h"
#include "runner/expect/verdict.h"
#include "runner/fault/action.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#include <glob.h>

enum { WIDTH = 100 };

static struct terms all;
static struct strbuf out;

static void setup(void)
{
	terms_all(&all);
	out = (struct strbuf)STRBUF_INIT;
}

static void teardown(void)
{
	strbuf_release(&out);
	terms_release(&all);
}

static const struct term *term(enum term_kind kind, const char *name)
{
	for (size_t i = 0; i < all.len; i++)
		if (all.at[i].kind == kind && term_is(&all.at[i], name))
			return &all.at[i];
	ck_abort_msg("no %s '%s'", term_kind_name(kind), name);
}

static const char *explained(enum term_kind kind, const char *name)
{
	explain_term(term(kind, name), WIDTH, &out);
	return strbuf_text(&out);
}

/* ---- the tables ---- */

static bool is_sentence(const char *text)
{
	return strlen(text) > 1 && text[strlen(text) - 1] == '.';
}

SUITE(.setup = setup, .teardown = teardown);

TEST(each_message_code_has_a_cause_and_advice)
{
	for (const struct code_row *r = code_rows; r->text; r++) {
		const struct code_advice *a = code_advice(r->code);
		const char *said = explained(TERM_MESSAGE, r->text);

		/* Sentences: they are read one behind the other. */
		ck_assert_msg(is_sentence(a->why) && is_sentence(a->mend), "%s", r->text);
		ck_assert_msg(strstr(said, "\n  Cause: ") &&
				      strstr(said, "\n  How to fix it: "),
			      "%s", said);
		strbuf_clear(&out);
	}
}

TEST(each_advice_is_of_one_code)
{
	size_t n = 0, codes = 0;

	for (const struct code_advice *a = advice_files; a->code != CODE_NONE; a++)
		n++;
	for (const struct code_advice *a = advice_world; a->code != CODE_NONE; a++)
		n++;
	while (code_rows[codes].text)
		codes++;
	ck_assert_uint_eq(
		n, codes); /* each has one (the test above), so none is left over */
}

TEST(every_row_of_the_tables_is_a_term)
{
	size_t n;

	for (size_t i = 0; i < action_count(); i++)
		ck_assert_ptr_eq(term(TERM_ACTION, action_row_at(i)->type.name)->fields,
				 action_row_at(i)->type.fields);
	for (size_t i = 0; i < expect_row_count(); i++)
		ck_assert_ptr_eq(term(TERM_EXPECTATION, expect_row_at(i)->name)->fields,
				 expect_row_at(i)->fields);
	for (enum operation p = 0; p < OPERATION_COUNT; p++)
		(void)term(TERM_OPERATION, operation_name(p));
	for (enum verdict v = VERDICT_PASS; v <= VERDICT_INCONCLUSIVE; v++)
		(void)term(TERM_VERDICT, verdict_name(v));
	for (enum node_condition s = 0; s < NODE_STATES; s++)
		(void)term(TERM_STATE, node_state_name(s));
	(void)kafka_errors(&n);
	for (size_t i = 0; i < n; i++)
		(void)term(TERM_ERROR, kafka_errors(&n)[i].name);
}

TEST(the_exit_codes_of_verdicts_are_explained)
{
	for (enum verdict v = VERDICT_PASS; v <= VERDICT_INCONCLUSIVE; v++) {
		char *code = xasprintf("%d", verdict_exit_code(v));

		(void)term(TERM_EXIT_CODE, code);
		free(code);
	}
}

TEST(every_term_says_something_within_the_width)
{
	for (size_t i = 0; i < all.len; i++) {
		strbuf_release(&out);
		explain_term(&all.at[i], WIDTH, &out);
		ck_assert_msg(all.at[i].help && *all.at[i].help, "%s", all.at[i].name);
		ck_assert_ptr_nonnull(
			strstr(strbuf_text(&out), term_kind_name(all.at[i].kind)));
		for (const char *p = strbuf_text(&out); *p; p += strcspn(p, "\n") + 1) {
			char *line = xstrndup(p, strcspn(p, "\n"));

			ck_assert_msg(layout_width(line) <= WIDTH, "%s", line);
			free(line);
		}
	}
}

TEST(a_name_is_found_however_it_is_spelled)
{
	ck_assert(term_is(term(TERM_REASON, "no quorum"), "NO-QUORUM"));
	ck_assert(
		term_is(term(TERM_ERROR, "NOT_ENOUGH_REPLICAS"), "not enough replicas"));
	ck_assert(!term_is(term(TERM_ACTION, "stop"), "stopp"));
	ck_assert(!term_is(term(TERM_ACTION, "stop"), "sto"));
}

/* ---- what is said ---- */

TEST(an_action_is_explained_with_keys_proof_and_undo)
{
	const char *text = explained(TERM_ACTION, "kill");

	ck_assert_ptr_nonnull(
		strstr(text, "kill the process with SIGKILL, as in a crash"));
	ck_assert_ptr_nonnull(strstr(text, "Docker reports the container as exited"));
	ck_assert_ptr_nonnull(strstr(text, "the node is started again"));
	ck_assert_ptr_nonnull(strstr(text, "signal"));
	ck_assert_ptr_nonnull(strstr(text, "default SIGKILL"));
}

TEST(an_error_is_explained_with_effect_and_remedy)
{
	const char *text = explained(TERM_ERROR, "not_enough_replicas");

	ck_assert_ptr_nonnull(strstr(text, "Code: 19 (unavailable)"));
	ck_assert_ptr_nonnull(strstr(text, "acks=1 and consuming still work"));
	ck_assert_ptr_nonnull(strstr(text, "catches up"));
}

/* Advice is looked up by name: one that is no error would never be shown. */
TEST(errors_of_outages_have_advice_of_their_own)
{
	ck_assert_str_ne(error_heals(19), error_heals(15));
	ck_assert_str_ne(error_heals(5), error_heals(15));
	ck_assert_str_ne(error_heals(7), error_heals(-185));
	ck_assert_str_ne(error_hits(-195), error_hits(6));
	ck_assert_str_eq(error_heals(-190), error_heals(-188)); /* both by their class */
}

TEST(a_key_is_explained_for_each_of_its_uses)
{
	ck_assert(explain_key(&all, "late_after", WIDTH, &out));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "(produce)"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "(consume)"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "250ms"));
	ck_assert(!explain_key(&all, "lateafter", WIDTH, &out));
}

TEST(the_list_names_every_term_by_its_kind)
{
	explain_all(&all, WIDTH, &out);
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "rolling-restart, crash-loop"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "NOT_ENOUGH_REPLICAS"));
	ck_assert_ptr_null(strstr(strbuf_text(&out), "leader, leader"));
}

/* ---- scenarios ---- */

static void tell(const char *path, struct plan *plan)
{
	struct diags d = {0};
	struct scenario s;

	ck_assert_int_eq(scenario_load_adopted(&s, path, &d), 0);
	scenario_take_plan(&s, plan);
	explain_plan(plan, WIDTH, &out);
	scenario_release(&s);
	diags_release(&d);
}

TEST(a_scenario_is_explained_in_its_order)
{
	struct plan plan;
	const char *text, *stop, *start;

	tell("scenarios/minority-outage.yaml", &plan);
	text = strbuf_text(&out);
	stop = strstr(text, "- stop broker-and-voter");
	start = strstr(text, "- start stopped");
	ck_assert(stop != NULL && start != NULL && stop < start);
	ck_assert_ptr_nonnull(strstr(text, "broker-and-voter: one broker and one voter"));
	ck_assert_ptr_nonnull(strstr(text, "1. \"steady\", for 8.00 s:"));
	ck_assert_ptr_nonnull(
		strstr(text, "writes 12 records a second to payments, acks=all"));
	plan_release(&plan);
}

TEST(every_shipped_scenario_can_be_explained)
{
	glob_t found;

	ck_assert_int_eq(glob("scenarios/*.yaml", 0, NULL, &found), 0);
	ck_assert_uint_gt(found.gl_pathc, 20);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct plan plan;

		strbuf_release(&out);
		tell(found.gl_pathv[i], &plan);
		for (size_t p = 0; p < plan.n_phases; p++)
			ck_assert_ptr_nonnull(
				strstr(strbuf_text(&out), plan.phases[p].name));
		for (size_t w = 0; w < plan.n_workloads; w++)
			ck_assert_ptr_nonnull(
				strstr(strbuf_text(&out), plan.workloads[w].name));
		plan_release(&plan);
	}
	globfree(&found);
}
