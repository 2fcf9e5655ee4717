#include "runner/analyse/cluster/review_text.h"

const struct review_finding *review_worst(const struct review *r)
{
	const struct review_finding *worst = nullptr;

	for (size_t i = 0; i < r->n_findings; i++)
		if (!r->findings[i].is_accepted &&
		    (!worst || r->findings[i].level > worst->level))
			worst = &r->findings[i];
	return worst;
}

static struct message file_line_text(struct file_line at)
{
	return message_code(message_textf("%s:%d", at.file, at.line).en);
}

struct message review_finding_text(const struct review_finding *x)
{
#define REVIEW_RULE_RUSSIAN(id, name, russian) russian,
	static const char *const russian[REVIEW_RULE_COUNT + 1] = {
		REVIEW_RULES(REVIEW_RULE_RUSSIAN)};
#undef REVIEW_RULE_RUSSIAN
	const char *summary = russian[review_rule_named(x->rule)];
	struct message text = message_text(x->text);

	if (summary)
		text.ru = summary;
	text = MESSAGE_FILL("{0} ({1})", text, message_code(x->rule));
	if (!x->at.file)
		return text;

	struct message lines = file_line_text(x->at);

	if (x->other.file)
		message_append(&lines, ", ", file_line_text(x->other));
	return MESSAGE_FILL("{0}: {1}", lines, text);
}

struct message review_fix_text(const struct review_finding *x)
{
	struct message fix = message_text(x->fix);

	fix.ru = "исправьте эту строку, как советует проверка файла";
	return fix;
}

struct message review_rules_text(const struct review *r)
{
	SCOPED(text_list_release) struct text_list open = {};
	SCOPED(text_list_release) struct text_list accepted = {};
	struct message all = MESSAGE_NONE;

	review_list_rules(r, false, &open);
	review_list_rules(r, true, &accepted);
	if (open.len)
		all = MESSAGE(RISKS_FOUND, review_count(r, LEVEL_RISK),
			      message_of_names(&open));
	if (accepted.len)
		message_append(&all, "; ",
			       MESSAGE(RISKS_ACCEPTED, message_of_names(&accepted)));
	return all;
}
