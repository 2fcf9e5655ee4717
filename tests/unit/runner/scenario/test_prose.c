/* Texts of a scenario in English and Russian. */
#include "base/mem.h"
#include "base/yaml/diag.h"
#include "runner/record/header_json.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#include <glob.h>

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

#define TOP                                                      \
	"name: x\ncluster: {compose: c.yaml}\ntopics: {t: {}}\n" \
	"workloads: {w: {produce: t}}\n"
#define PHASE(name) "phases: [{name: " name ", for: 1s}]\n"
#define BOTH                                                                                           \
	TOP "title: {en: Stop, ru: Остановка}\nabout: {en: A node, ru: Узел}\n"           \
	    "question: {en: Why, ru: Почему}\n"                                                  \
	    "phases: [{name: {en: calm, ru: покой}, about: {en: Idle, ru: Тихо}, for: 1s}]\n" \
	    "questions: [{ask: {en: Who, ru: Кто}, phase: calm, answer: [nodes]}]\n"

static int parse(const char *text)
{
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};

	return scenario_parse(&s, &src, &d);
}

static void check_texts(const struct plan *p, enum lang lang, const char *expected)
{
	char *all = xasprintf("%s|%s|%s|%s|%s", plan_title_in(p, lang),
			      plan_about_in(p, lang), plan_question_in(p, lang),
			      phase_name_in(&p->phases[0], lang),
			      phase_about_in(&p->phases[0], lang));

	ck_assert_str_eq(all, expected);
	free(all);
}

SUITE(.teardown = tear_down);

TEST(each_language_gets_its_text)
{
	ck_assert_int_eq(parse(BOTH), 0);
	check_texts(&s.plan, LANG_EN, "Stop|A node|Why|calm|Idle");
	check_texts(&s.plan, LANG_RU, "Остановка|Узел|Почему|покой|Тихо");
	ck_assert_str_eq(question_ask_in(&s.plan.questions[0], LANG_RU), "Кто");
	ck_assert_uint_eq(s.plan.questions[0].phases.len, 1);
}

TEST(one_text_serves_both_languages)
{
	ck_assert_int_eq(
		parse(TOP "about: 12\nquestion: {en: Why}\n" PHASE("{ru: \" покой \"}")),
		0);
	check_texts(&s.plan, LANG_EN, "x|12|Why|покой|");
	check_texts(&s.plan, LANG_RU, "x|12|Why|покой|");
}

TEST(both_languages_are_recorded_and_the_old_members_stay_texts)
{
	struct plan back = {0};
	struct err e = {0};
	char *text;
	json_t *root;

	ck_assert_int_eq(parse(BOTH), 0);
	text = json_layout_text(&plan_layout, &s.plan, 0);
	root = json_loads(text, 0, NULL);
	ck_assert_str_eq(json_string_value(json_object_get(root, "about")), "A node");
	ck_assert_int_eq(json_layout_read(&plan_layout, root, &back, &e), 0);
	check_texts(&back, LANG_EN, "Stop|A node|Why|calm|Idle");
	check_texts(&back, LANG_RU, "Остановка|Узел|Почему|покой|Тихо");
	plan_release(&back);
	json_decref(root);
	free(text);
}

static const struct {
	const char *text, *error;
} mistakes[] = {
	{TOP "title: {de: Halt}\n" PHASE("p"), "unknown key 'de' in 'title'"},
	{TOP "title: {}\n" PHASE("p"), "'title' needs 'en' or 'ru'"},
	{TOP "title: \"\"\n" PHASE("p"), "'title' has 1 to 200 characters"},
	{TOP "about: [a, b]\n" PHASE("p"),
	 "'about' must be a text, or {en: ..., ru: ...}"},
	{TOP "about: {en: [a]}\n" PHASE("p"), "'en' must be a text"},
	{TOP "about: {en: a, ru: \"\\e[2J\"}\n" PHASE("p"), "control character \\x1b"},
	{TOP PHASE("{en: p, ru: \"\"}"), "a phase's name has 1 to 80 characters"},
	{TOP "phases: [{name: p, for: 1s}, {name: {en: p, ru: а}, for: 1s}]\n",
	 "two phases are called 'p'"},
	{TOP
	 "phases: [{name: {en: a, ru: я}, for: 1s}, {name: {en: b, ru: я}, for: 1s}]\n",
	 "two phases are called 'я'"},
	{TOP PHASE(
		 "{en: calm, ru: покой}") "questions: [{ask: a, phase: покой, answer: [nodes]}]\n",
	 "there is no phase 'покой'"},
};

LOOP_TEST(a_mistake_is_reported_once, ARRAY_LEN(mistakes))
{
	ck_assert_int_eq(parse(mistakes[_i].text), -1);
	ck_assert_uint_eq(diags_count_errors(&d), 1);
	ck_assert_msg(strstr(d.list[0].message, mistakes[_i].error) != NULL, "%s",
		      d.list[0].message);
}

static bool has_cyrillic(const char *text)
{
	return text && strpbrk(text, "\xd0\xd1");
}

static void check_both(const char *what, const char *english, const char *russian)
{
	ck_assert_msg(english && *english && !has_cyrillic(english) &&
			      has_cyrillic(russian),
		      "%s: %s is not in both languages: %s", s.plan.file, what,
		      english ? english : "");
}

static void check_shipped(const struct plan *p)
{
	check_both("title", p->title, p->title_ru);
	check_both("about", p->about, p->about_ru);
	if (*p->question)
		check_both("question", p->question, p->question_ru);
	for (const struct phase_plan *x = p->phases; x < p->phases + p->n_phases; x++) {
		check_both("a phase", x->name, x->name_ru);
		if (x->about)
			check_both("a phase's about", x->about, x->about_ru);
	}
	for (size_t i = 0; i < p->n_questions; i++)
		check_both("a question", p->questions[i].ask, p->questions[i].ask_ru);
}

TEST(every_shipped_scenario_has_all_texts_in_both_languages)
{
	glob_t found;

	ck_assert_int_eq(glob("scenarios/*.yaml", 0, NULL, &found), 0);
	ck_assert_int_eq(glob("scenarios/hosts/*.yaml", GLOB_APPEND, NULL, &found), 0);
	ck_assert_uint_gt(found.gl_pathc, 30);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		tear_down();
		ck_assert_msg(scenario_load_adopted(&s, found.gl_pathv[i], &d) == 0, "%s",
			      found.gl_pathv[i]);
		/* It goes into the user's repository. */
		if (strcmp(s.plan.name, "node-failures") != 0)
			check_shipped(&s.plan);
	}
	globfree(&found);
}
