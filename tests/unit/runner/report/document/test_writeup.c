/* The write-up's sentences: right for their numbers in both languages, and nothing told that was not measured. */
#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "report_kit.h"
#include "runner/report/document/sections.h"
#include "runner/report/document/writeup.h"
#include "unit.h"

static struct report_kit k;
static struct loaded_run told;
static struct strbuf text;
static struct plan *plan;
static char dir[] = "runs/kept";

static void begin(void)
{
	report_kit_begin(&k);
	k.f.observed = true;
	plan = &k.run.header.plan;
	told = (struct loaded_run){.dir = dir, .run = k.run, .f = k.f, .v = k.v};
	text = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&k);
}

/* The whole document, of the findings as the test left them. */
static const char *document(enum lang lang)
{
	struct report_request t = {
		.runs = &told, .len = 1, .lang = lang, .is_verbose = true};
	struct err e = {0};

	told.f = k.f;
	told.v = k.v;
	strbuf_clear(&text);
	ck_assert_int_eq(writeup_md(&t, &text, &e), 0);
	return strbuf_text(&text);
}

static void check_says(enum lang lang, const char *sentence)
{
	ck_assert_msg(strstr(document(lang), sentence) != NULL, "not in it: %s\n%s",
		      sentence, strbuf_text(&text));
}

static void check_silent(enum lang lang, const char *words)
{
	ck_assert_msg(strstr(document(lang), words) == NULL, "in it: %s", words);
}

/* ---- the catalogue ---- */

static unsigned values_of(const char *template)
{
	unsigned set = 0;

	for (const char *p = strchr(template, '{'); p; p = strchr(p + 1, '{'))
		set |= p[1] >= '0' && p[1] <= '9' ? 1U << (unsigned)(p[1] - '0') : 0;
	return set;
}

SUITE(.setup = begin, .teardown = end);

TEST(languages_tell_the_same_values)
{
	for (unsigned i = 0; i < MSG_COUNT; i++) {
		const char *en = phrase_template((enum msg_id)i, LANG_EN);
		const char *ru = phrase_template((enum msg_id)i, LANG_RU);

		ck_assert_msg(values_of(en) == values_of(ru), "%s\n%s", en, ru);
	}
}

/* A mistyped example would leave the digit. */
TEST(each_numeral_of_a_phrase_is_known)
{
	static const char *const ones[] = {"1", "1", "1", "1", "1",
					   "1", "1", "1", "1", NULL};

	for (unsigned i = 0; i < MSG_COUNT * LANG_COUNT; i++) {
		const char *p = phrase_template((enum msg_id)(i / LANG_COUNT),
						(enum lang)(i % LANG_COUNT));

		for (; (p = strchr(p, '{')); p++) {
			struct strbuf rest = STRBUF_INIT;

			if (p[2] != '=')
				continue;
			phrase_fill(&rest, p, LANG_RU, ones);
			ck_assert_msg(rest.buf[0] != '1', "%s", p);
			strbuf_release(&rest);
		}
	}
}

static size_t forms_at(const char *place)
{
	size_t n = 1;

	for (; *place != '}'; place++)
		n += *place == '|';
	return n;
}

TEST(each_language_has_its_number_of_forms)
{
	for (unsigned i = 0; i < MSG_COUNT; i++)
		for (enum lang l = LANG_EN; l <= LANG_RU; l++) {
			const char *start = phrase_template((enum msg_id)i, l),
				   *p = start;

			while ((p = strchr(p, ':'))) {
				if (p - start >= 2 && p[-1] >= '0' && p[-1] <= '9' &&
				    p[-2] == '{')
					ck_assert_msg(forms_at(p) ==
							      (l == LANG_EN ? 2 : 3),
						      "%s", p);
				p++;
			}
		}
}

static const struct {
	const char *number, *en, *ru;
} plurals[] = {
	{"0", "0 duplicates were found", "найдено 0 дубликатов; так"},
	{"1", "1 duplicate was found", "найден один дубликат; так"},
	{"2", "2 duplicates were found", "найдены два дубликата; так"},
	{"5", "5 duplicates were found", "найдено пять дубликатов; так"},
	{"11", "11 duplicates were found", "найдено 11 дубликатов; так"},
	{"12", "12 duplicates", "найдено 12 дубликатов"},
	{"21", "21 duplicates were found", "найден 21 дубликат; так"},
	{"22", "22 duplicates", "найдены 22 дубликата"},
	{"111", "111 duplicates", "найдено 111 дубликатов"},
	{"101", "101 duplicates", "найден 101 дубликат;"},
};

LOOP_TEST(words_go_with_their_number, ARRAY_LEN(plurals))
{
	const char *values[] = {plurals[_i].number, "checkout", NULL};

	phrase_add(&text, MSG_DOUBLED_SOME, LANG_EN, values);
	ck_assert_ptr_nonnull(strstr(strbuf_text(&text), plurals[_i].en));
	strbuf_clear(&text);
	phrase_add(&text, MSG_DOUBLED_SOME, LANG_RU, values);
	ck_assert_msg(strstr(strbuf_text(&text), plurals[_i].ru) != NULL, "%s",
		      strbuf_text(&text));
}

TEST(a_fraction_has_a_form_of_its_own)
{
	ck_assert_uint_eq(phrase_form(LANG_RU, "1,5 c"), 1);
	ck_assert_uint_eq(phrase_form(LANG_RU, "1"), 0);
	ck_assert_uint_eq(phrase_form(LANG_EN, "1.5"), 1);
	ck_assert_uint_eq(phrase_form(LANG_EN, "1"), 0);
}

/* ---- zero, open, unmeasured ---- */

TEST(nothing_lost_is_said_as_that)
{
	check_says(LANG_EN, "checkout: none of the 15988 acknowledged records was lost.");
	check_says(LANG_RU, "checkout: ни одной записи не потеряно; подтверждено 15988.");
	check_silent(LANG_EN, "were lost");
}

TEST(what_was_lost_is_counted)
{
	k.reconciliations[0].tally.lost = 21;
	check_says(LANG_EN, "checkout: 21 of 15988 acknowledged records were lost.");
	check_says(LANG_RU, "checkout: потеряна 21 запись из 15988 подтверждённых.");
	check_silent(LANG_RU, "ни одной записи не потеряно");
}

TEST(without_a_read_back_nothing_is_safe_and_nothing_lost)
{
	k.f.settled = false;
	k.reconciliations[0].tally.found = 0;
	k.reconciliations[0].tally.unverified = 15988;
	check_says(LANG_EN, "could not be verified");
	check_says(LANG_RU, "не удалось проверить 15988");
	check_silent(LANG_EN, "was lost.");
	check_silent(LANG_EN, "no duplicates");
	check_silent(LANG_EN, "all records are in order");
}

TEST(without_acknowledgements_nothing_could_be_lost)
{
	k.reconciliations[0].tally.acked = 0;
	check_says(LANG_EN, "no record was acknowledged, so no acknowledged record");
	check_says(LANG_RU, "ничего не было подтверждено");
}

TEST(a_window_that_did_not_end_is_said_to_be_open)
{
	k.windows[0].outage.open = true;
	k.windows[0].outage.to_ns = SEC(85);
	check_says(LANG_EN, "still active at the end of the measurement");
	check_says(LANG_RU, "до конца измерения он не закончился");
}

TEST(a_window_that_ended_is_not)
{
	check_silent(LANG_EN, "still active at the end of the measurement");
	check_silent(LANG_RU, "не закончился");
	check_says(LANG_EN, "1 outage, the longest 3.80 s ± 200 ms");
	check_says(LANG_RU, "1 простой, самый долгий — 3,80 с ± 200 мс");
}

/* The middle of an open window's bar lies before the end: nobody was served there. */
TEST(an_open_window_is_not_over_in_the_chronology)
{
	k.windows[0].outage.open = true;
	k.windows[0].outage.to_earliest_ns = SEC(60);
	k.windows[0].outage.to_ns = SEC(85);
	k.any[0].to_ns = SEC(72.5);
	check_says(LANG_EN, "| +80.00 s | checkout: not fully available again before the "
			    "end of the measurement |");
	check_silent(LANG_EN, ": fully available again");
}

TEST(its_reason_and_its_evidence_are_told)
{
	check_says(LANG_EN, "no leader. Meaning: the partition had no running leader");
	check_says(LANG_EN, "Cause: kill kafka1, effective at +20.25 s");
	check_says(LANG_RU, "Причина: kill kafka1, подействовало на отметке +20,25 с");
	check_says(LANG_RU,
		   "kafka1 (kill в +20,00 с) числился лидером payments/0 до +23,00 с");
}

TEST(what_nobody_observed_is_not_told)
{
	k.f.observed = false;
	check_says(LANG_EN, "has no monitoring data");
	check_silent(LANG_EN, "The active controller was");
	check_silent(LANG_EN, "in sync: ");
	check_silent(LANG_EN, "active controller: kafka");
	check_silent(LANG_EN, "active controller did not change");
	check_silent(LANG_RU, "Синхронных реплик");
}

TEST(rejected_records_without_an_outage_are_not_called_served)
{
	k.scheduled_load[0][0].served -= 6;
	k.scheduled_load[0][0].rejected = 6;
	k.scheduled_load[0][0].errors[0] = (struct error_share){19, 6};
	check_says(LANG_EN,
		   "There was no outage, but not everything succeeded in time:\n\n"
		   "- checkout (produce): 99.85 % of 4000 succeeded in time.\n"
		   "- checkout: 6 × `NOT_ENOUGH_REPLICAS`");
	check_silent(LANG_EN, "all measured requests succeeded in time");
}

TEST(all_reasons_of_an_outage_stand_before_their_evidence)
{
	check_says(LANG_EN,
		   "  - Reasons in this time: no leader 2.70 s, client recovery 1.10 s.\n"
		   "  - Observed: ");
}

TEST(who_acknowledges_nothing_is_not_measured)
{
	check_says(LANG_EN, "metrics writes with acks=0: nothing is acknowledged");
	check_says(LANG_RU, "metrics пишет с acks=0: ничего не подтверждается");
}

TEST(a_phase_that_did_not_begin_has_no_findings)
{
	k.phases[1].begun = k.phases[1].ended = false;
	check_says(LANG_EN, "This phase did not start.");
	check_silent(LANG_EN, "| kill kafka1 |");
}

TEST(a_run_that_was_cut_off_says_so)
{
	k.run.ended = false;
	k.phases[1].ended = false;
	check_says(LANG_EN, "The run was interrupted before its end");
	check_says(LANG_EN, "It was interrupted by the end of the run.");
	check_says(LANG_RU, "Прогон оборвался до конца");
}

TEST(nobody_changed_the_controller)
{
	k.f.controller_changes = 0;
	check_says(LANG_EN, "The active controller did not change.");
	k.f.controller_changes = 1;
	check_says(LANG_EN, "The active controller changed 1 time.");
	k.f.controller_changes = 2;
	check_says(LANG_RU, "Активный контроллер сменился два раза.");
	k.f.controller_changes = 5;
	check_says(LANG_RU, "Активный контроллер сменился пять раз.");
}

/* ---- what users wrote ---- */

TEST(names_of_the_user_make_no_markup)
{
	static char evil[] = "<script>|`a`*b*";

	plan->about = evil;
	check_says(LANG_EN, "\\<script\\>\\|\\`a\\`\\*b\\*");
	check_silent(LANG_EN, "<script>");
	plan->about = NULL;
}

TEST(paragraphs_of_the_user_stay_paragraphs)
{
	static char about[] = "One line\nof text.\n\nAnother\n";

	plan->about = about;
	check_says(LANG_EN, "One line of text.\n\nAnother");
	plan->about = NULL;
}

TEST(a_phase_that_the_user_numbered_has_one_number)
{
	static char name[] = "4: load test";
	char *was = plan->phases[1].name;

	plan->phases[1].name = name;
	check_says(LANG_EN, "\n### 4: load test\n");
	plan->phases[1].name = was;
}

/* ---- translation of what analysis says ---- */

/* Names and numbers are carried over, and nothing else stays English. */
static const struct {
	const char *english, *russian;
} recorded[] = {
	{"'linger.ms' has no effect on a consumer",
	 "linger.ms не действует на консьюмера"},
	{"responses to 'checkout' took up to 4.50 s, while programs of this machine waited for a CPU 98 % of the time",
	 "ответы на запросы «checkout» занимали до 4,50 с; программы на этой машине 98 % времени ждали процессора"},
	{"something new, after 1.50 s", "something new, after 1,50 с"},
	{"at -0.01 s", "at -0,01 с"},
	{"3.81 s ±0.20, ±1.5 ms", "3,81 с ±0,20, ±1,5 мс"},
	{"kafka-4.3 is 2 MiB", "kafka-4.3 is 2 МиБ"},
};

LOOP_TEST(recorded_sentences_are_translated, ARRAY_LEN(recorded))
{
	struct message m = message_recorded(recorded[_i].english);

	ck_assert_str_eq(m.en, recorded[_i].english);
	ck_assert_str_eq(m.ru, recorded[_i].russian);
}

static void check_message(struct message m, const char *english, const char *russian)
{
	ck_assert_str_eq(m.en, english);
	ck_assert_str_eq(m.ru, russian);
}

TEST(messages_say_the_same_in_both_languages)
{
	check_message(MESSAGE(QUORUM_LEADERLESS, message_at(8 * NS_PER_S),
			      message_at(11020 * NS_PER_MS)),
		      "the quorum had no leader from +8.00 s until +11.02 s",
		      "у кворума не было лидера с +8,00 с до +11,02 с");
	check_message(MESSAGE(CHANGES, 1), "1 change of the active controller",
		      "1 смена активного контроллера");
	check_message(MESSAGE(CHANGES, 0), "0 changes of the active controller",
		      "0 смен активного контроллера");
	check_message(MESSAGE(DEAD_IN_ISR, "*evil* 1.5 s", "a_b/0",
			      MESSAGE(UNTIL, message_at(NS_PER_S))),
		      "*evil* 1.5 s was in the ISR of a_b/0 until +1.00 s",
		      "*evil* 1.5 s числился в ISR партиции a_b/0 до +1,00 с");
	check_message(MESSAGE(EXPECT_SERVED, MESSAGE(AT_LEAST, message_units("%g", 99.5)),
			      MESSAGE(ABOUT, "produce")),
		      "at least 99.5% of scheduled records succeeded in time (produce)",
		      "вовремя обслужено не менее 99,5 % запланированного (produce)");
	check_message(MESSAGE(SENTENCE_ALL, 21), "all 21 expectations hold",
		      "выполнены все ожидания (21)");
}

static bool has_cyrillic(const char *words)
{
	for (; *words; words++)
		if ((unsigned char)*words == 0xD0 || (unsigned char)*words == 0xD1)
			return true;
	return false;
}

TEST(reasons_and_errors_are_russian_in_a_russian_report)
{
	size_t n;
	const struct kafka_error *errors = kafka_errors(&n);

	for (unsigned r = 0; r < REASON_COUNT; r++) {
		ck_assert(has_cyrillic(reason_name_in((enum reason)r, LANG_RU)));
		ck_assert(has_cyrillic(reason_meaning_in((enum reason)r, LANG_RU)));
	}
	for (size_t i = 0; i < n; i++)
		ck_assert_msg(has_cyrillic(errors[i].russian), "%s", errors[i].name);
}

TEST(an_action_on_another_service_has_its_name)
{
	char name[] = "web-ui";
	int32_t id = -1234;
	struct node service = {.id = id, .name = name};

	k.run.header.topology.aux_services = &service;
	k.run.header.topology.n_aux_services = 1;
	k.actions[0].nodes = (struct ids){&id, 1};
	check_says(LANG_EN, "| kill web-ui |");
	k.run.header.topology.n_aux_services = 0;
}
