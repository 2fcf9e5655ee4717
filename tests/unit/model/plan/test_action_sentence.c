/* Each action as a sentence with its values. */
#include "model/plan/action_sentence.h"

#include "base/mem.h"
#include "model/messages/recorded.h"
#include "unit.h"

static struct action_plan plan;

static void teardown(void)
{
	params_release(&plan.params);
	free(plan.kind);
	plan = (struct action_plan){0};
}

/* `values`: keys and their texts in turn, up to a NULL. */
static void plan_make(const char *kind, const char *const *values)
{
	plan.kind = xstrdup(kind);
	for (; values && *values; values += 2) {
		const struct field *f = field_find(action_type_find(kind)->fields,
						   values[0]);
		int64_t num = 0;

		ck_assert(!f || field_parse(f, values[1], &num));
		params_set(&plan.params, values[0], values[1], num);
	}
}

static const struct {
	const char *kind, *values[9], *nodes, *others, *english, *russian;
} examples[] = {
	{"fill-disk",
	 {NULL},
	 "kafka1",
	 "",
	 "disk of kafka1 filled",
	 "kafka1: диск заполнен"},
	{"heal", {NULL}, "kafka1", "", "all faults reverted", NULL},
	{"rate",
	 {"per_second", "200KiB"},
	 "kafka3",
	 "",
	 "network of kafka3 limited to 200 KiB/s",
	 "kafka3: сеть ограничена до 200 КиБ/с"},
	{"loss",
	 {"percent", "2.5%", "from", "leader of t/0"},
	 "kafka3",
	 "kafka1",
	 "2.5 % of the packets of kafka3 dropped on the link with kafka1, incoming only",
	 NULL},
	{"delay",
	 {"time", "1500ms", "jitter", "20ms", "direction", "both"},
	 "kafka3",
	 "",
	 "packets of kafka3 delayed by 1.50 s ± 20 ms",
	 "kafka3: пакеты задерживаются на 1,50 с ± 20 мс"},
	{"partition",
	 {"from", "clients"},
	 "kafka1",
	 "",
	 "kafka1 cut off from clients by a network partition",
	 NULL},
	{"cpu", {"limit", "0.05"}, "kafka2", "", "kafka2 limited to 0.05 CPU", NULL},
	{"corrupt",
	 {"how", "truncate"},
	 "kafka2",
	 "",
	 "last 1.0 KiB of the metadata log of kafka2 cut off",
	 NULL},
	{"configure",
	 {"topic", "t", "config:a.b", "1", "config:c", "x"},
	 "",
	 "",
	 "topic t set to a.b=1, c=x",
	 NULL},
	{"elect",
	 {"type", "unclean", "topic", "t", "partition", "0"},
	 "",
	 "",
	 "unclean leader election requested for t/0",
	 NULL},
	{"kill", {"signal", "SIGKILL"}, "kafka1", "", "kafka1 killed", NULL},
	{"kill", {"signal", "SIGSEGV"}, "kafka1", "", "kafka1 killed with SIGSEGV", NULL},
	{"rolling-restart",
	 {"image", "kafka:4"},
	 "",
	 "",
	 "nodes restarted one after the other, with kafka:4",
	 NULL},
	{"kill-client",
	 {"workload", "ledger", "member", "0"},
	 "",
	 "",
	 "client 0 of ledger killed",
	 NULL},
	{"burst",
	 {"rate", "500/s", "for", "2s"},
	 "",
	 "",
	 "500 additional records/s for 2.00 s",
	 NULL},
	{"command", {"run", "sync"}, "", "", "command `sync` on this machine", NULL},
	{"note", {"text", "[a:{0}]"}, "kafka1", "", "note: [a:{0}]", NULL},
};

SUITE(.teardown = teardown);

LOOP_TEST(sentence_has_the_values, ARRAY_LEN(examples))
{
	struct action_words w = {examples[_i].kind, &plan, examples[_i].nodes,
				 examples[_i].others, NULL};
	char *text;

	plan_make(w.kind, examples[_i].values);
	text = action_sentence(&w);
	ck_assert_pstr_eq(text, examples[_i].english);
	free(text);
	w.add_russian_number = units_in_russian;
	text = action_sentence(&w);
	ck_assert_ptr_nonnull(text);
	if (examples[_i].russian)
		ck_assert_str_eq(text, examples[_i].russian);
	free(text);
}

/* As it is written, and as a sentence shows it; NULL: sentences have no such values. */
static const char *const *value_of_type(enum field_type type)
{
	static const char *const values[][2] = {
		[FIELD_TEXT] = {"xyz", "xyz"},       [FIELD_INT] = {"37", "37"},
		[FIELD_DURATION] = {"371ms", "371"}, [FIELD_SIZE] = {"372KiB", "372"},
		[FIELD_RATE] = {"373/s", "373"},     [FIELD_PERCENT] = {"38%", "38"},
		[FIELD_CPUS] = {"39", "39"},         [FIELD_ANY] = {NULL, NULL}};

	return values[type][0] ? values[type] : NULL;
}

LOOP_TEST(each_action_shows_its_required_values_in_both_languages, 2)
{
	for (size_t i = 0; i < action_count(); i++) {
		const struct action_type *type = action_type_at(i);
		struct action_words w = {type->name, &plan, "kafka1", "",
					 _i ? units_in_russian : NULL};
		char *text;

		plan_make(type->name, (const char *[]){"config:a", "1", NULL});
		for (const struct field *f = type->fields; f->name; f++) {
			const char *value = value_of_type(f->type)
						    ? value_of_type(f->type)[0]
						    : "unclean";
			int64_t num = 0;

			if ((f->flags & FIELD_REQUIRED) && field_parse(f, value, &num))
				params_set(&plan.params, f->name, value, num);
		}
		text = action_sentence(&w);
		ck_assert_msg(text && !strpbrk(text, "{}[]"), "%s: %s", type->name,
			      text ? text : "none");
		for (const struct field *f = type->fields; f->name; f++)
			ck_assert_msg(!(f->flags & FIELD_REQUIRED) ||
					      !value_of_type(f->type) ||
					      strstr(text, value_of_type(f->type)[1]),
				      "'%s' lacks its %s", text, f->name);
		free(text);
		teardown();
	}
}

LOOP_TEST(each_place_is_a_key_of_its_action, 2)
{
	for (size_t i = 0; i < action_count(); i++) {
		const struct action_type *type = action_type_at(i);
		const char *p = _i ? type->sentence.ru : type->sentence.en;

		while ((p = strpbrk(p, "{["))) {
			char *key;

			p += p[1] == '!' ? 2 : 1;
			key = xstrndup(p, strcspn(p, "=:}"));
			ck_assert_msg(strcmp(key, "0") == 0 ||
					      field_find(type->fields, key),
				      "%s has no key '%s'", type->name, key);
			free(key);
		}
	}
}

TEST(unknown_values_are_not_replaced_by_defaults)
{
	char *text = action_sentence(
		&(struct action_words){"kill", NULL, "kafka1", "", NULL});

	ck_assert_str_eq(text, "kafka1 killed");
	free(text);
	ck_assert_ptr_null(action_sentence(
		&(struct action_words){"power-cut", NULL, "kafka1", "", NULL}));
	ck_assert_ptr_null(action_sentence(
		&(struct action_words){"of-a-later-version", NULL, "", "", NULL}));
}

TEST(actions_in_lists_are_numbered_within_their_phase)
{
	struct action_plan first[2] = {0}, second[1] = {0};
	struct action_plan outer[] = {
		{.inner = first, .n_inner = 2}, {0}, {.inner = second, .n_inner = 1}};
	struct phase_plan phase = {.actions = outer, .n_actions = 3};
	struct plan p = {.phases = &phase, .n_phases = 1};

	ck_assert_int_eq(plan_listed_number(&p, 0, &first[1]), 2);
	ck_assert_int_eq(plan_listed_number(&p, 0, second), 3);
	ck_assert_int_eq(plan_listed_number(&p, 0, &outer[1]), 0);
	ck_assert_ptr_eq(plan_listed_action(&p, 0, 3), second);
	ck_assert_ptr_null(plan_listed_action(&p, 0, 4));
	ck_assert_ptr_null(plan_listed_action(&p, 0, -1));
	ck_assert_ptr_null(plan_listed_action(&p, 1, 1));
}
