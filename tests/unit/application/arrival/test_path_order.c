/* The places of a survey become a path. */
#include "application/arrival/path_survey.h"

#include "base/mem.h"
#include "model/plan/path.h"

#include "unit.h"

static void add_topic(struct path_survey *s, const char *name, uint64_t ms,
		      const char *writer, const char *reader)
{
	s->at[s->len] = (struct surveyed_place){.plan = {.kind = STAGE_TOPIC,
							 .target = xstrdup(name),
							 .by = xstrdup(writer)},
						.sum_ms = ms};
	if (reader)
		text_list_add(&s->at[s->len].readers, reader);
	s->len++;
}

static void add_table(struct path_survey *s, const char *name, struct surveyed_place p)
{
	p.plan = (struct stage_plan){
		.kind = STAGE_TABLE, .target = xstrdup(name), .role = p.plan.role};
	s->at[s->len++] = p;
}

TEST(each_place_follows_what_it_waits_for)
{
	struct workload_plan w = {0};
	struct path_survey s = {0};
	char *text;

	add_topic(&s, "bills", 20, "billing", "mailer");
	add_topic(&s, "orders", 10, "api", "billing");
	add_table(&s, "mails", (struct surveyed_place){0});
	add_table(&s, "invoices", (struct surveyed_place){.delayed_topics = 1});
	add_table(&s, "outbox",
		  (struct surveyed_place){.delayed_topics = 3,
					  .delays_responses = true,
					  .plan.role = STAGE_PASSES_ON});
	add_table(&s, "inbox", (struct surveyed_place){.plan.role = STAGE_PASSES_ON});
	*GROW(w.arrives, w.n_arrives) = (struct stage_plan){.kind = STAGE_URL};
	path_survey_arrange(&s, &w);
	text = path_text(&w);
	ck_assert_str_eq(
		text,
		"api → table outbox (passes on) → topic orders → billing → topic bills → mailer → table mails; "
		"topic orders → billing → table invoices; topic bills → mailer → url");
	free(text);
	for (size_t i = 0; i < w.n_arrives; i++)
		stage_plan_release(&w.arrives[i]);
	free(w.arrives);
	path_survey_release(&s);
}

static const struct {
	enum operation ask;
	const char *reader, *writer, *path;
} unlocked[] = {
	{OPERATION_HTTP, "worker", "worker", "api → topic a → worker → table b (keeps)"},
	{OPERATION_HTTP, "worker", "api", "api → topic a; api → table b (keeps)"},
	{OPERATION_HTTP, "worker", NULL, "api → topic a; table b (keeps, order unknown)"},
	{OPERATION_HTTP, "api", "api",
	 "api → topic a; api → table b (keeps, order unknown)"},
	{OPERATION_RECORD, "worker", NULL, "api → topic a → worker → table b (keeps)"},
};

LOOP_TEST(without_a_lock_a_table_is_placed_only_if_one_way_leads_there,
	  ARRAY_LEN(unlocked))
{
	struct workload_plan w = {.ask = unlocked[_i].ask};
	struct path_survey s = {0};
	char *text;

	add_topic(&s, "a", 10, "api", unlocked[_i].reader);
	add_table(&s, "b",
		  (struct surveyed_place){.has_no_lock = true, .plan.role = STAGE_KEEPS});
	s.at[1].plan.by = xstrdup_or_null(unlocked[_i].writer);
	path_survey_arrange(&s, &w);
	text = path_text(&w);
	ck_assert_str_eq(text, unlocked[_i].path);
	ck_assert_int_eq(w.arrives[1].is_unsure, w.arrives[1].is_unplaced);
	free(text);
	for (size_t i = 0; i < w.n_arrives; i++)
		stage_plan_release(&w.arrives[i]);
	free(w.arrives);
	path_survey_release(&s);
}

LOOP_TEST(without_a_lock_an_outbox_is_known_by_who_is_connected, 2)
{
	static const char *const second[] = {"api", "worker"};
	struct workload_plan w = {.ask = OPERATION_HTTP};
	struct path_survey s = {0};
	char *text;

	add_topic(&s, "a", 10, "relay", "worker");
	add_table(&s, "b",
		  (struct surveyed_place){.has_no_lock = true,
					  .plan.role = STAGE_PASSES_ON});
	text_list_add(&s.at[1].writers, "10.0.0.2");
	text_list_add(&s.at[1].writers, "10.0.0.3");
	path_survey_name_writer(&s, "relay", "10.0.0.2");
	path_survey_name_writer(&s, second[_i], "10.0.0.3");
	path_survey_arrange(&s, &w);
	text = path_text(&w);
	ck_assert_str_eq(text, _i ? "relay → topic a"
				  : "table b (passes on) → relay → topic a");
	free(text);
	for (size_t i = 0; i < w.n_arrives; i++)
		stage_plan_release(&w.arrives[i]);
	free(w.arrives);
	path_survey_release(&s);
}

TEST(the_topics_of_two_readers_are_branches)
{
	struct workload_plan w = {0};
	struct path_survey s = {0};

	add_topic(&s, "orders", 10, "api", "billing");
	text_list_add(&s.at[0].readers, "mailer");
	add_topic(&s, "bills", 20, "billing", NULL);
	add_topic(&s, "mails", 30, "mailer", NULL);
	path_survey_arrange(&s, &w);
	ck_assert_uint_eq(w.n_arrives, 3);
	ck_assert_int_eq(stage_parent(&w, 2), 0);
	for (size_t i = 0; i < w.n_arrives; i++)
		stage_plan_release(&w.arrives[i]);
	free(w.arrives);
	path_survey_release(&s);
}

TEST(a_relay_among_programs_is_not_the_writer_of_its_outbox)
{
	struct workload_plan w = {0};
	struct path_survey s = {.has_several_programs = true};

	add_topic(&s, "orders", 10, "relay", "billing");
	add_table(&s, "outbox",
		  (struct surveyed_place){.delayed_topics = 1, .delays_responses = true});
	path_survey_arrange(&s, &w);
	ck_assert_uint_eq(w.n_arrives, 2);
	ck_assert_ptr_null(w.arrives[0].by);
	ck_assert_str_eq(w.arrives[1].by, "relay");
	for (size_t i = 0; i < w.n_arrives; i++)
		stage_plan_release(&w.arrives[i]);
	free(w.arrives);
	path_survey_release(&s);
}
