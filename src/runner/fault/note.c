/* note: marks an instant of the run, for example something that is done to the application by hand. */
#include "runner/fault/job.h"

static const struct field note_fields[] = {
	{"text", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "what the timeline shows"},
	ACTION_AT,
	FIELD_END,
};

static int note_instant(UNUSED struct action_ctx *ctx, const struct action_plan *a,
			UNUSED struct action_result *r, struct strbuf *text,
			UNUSED struct err *e)
{
	strbuf_addf(text, "%s", action_text(a, "text"));
	return 0;
}

static const struct action_row note_row = {
	.type.name = "note",
	.type.traits = ACTION_IS_HARMLESS,
	.type.order = 400,
	.type.fields = note_fields,
	.type.sentence = {"note: {text}", "заметка: {text}"},
	.help = "mark an instant of the run with a text; nothing is done to the cluster",
	.example = "note: the upgrade begins",
	.proven = "always",
	.shorthand = "text",
	.on_cluster = note_instant,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(note_row)
