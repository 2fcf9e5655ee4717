/* secret_copies.c - the text of a scenario for the run directory, and for committing. */
#include "runner/scenario/secrets.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/secret_variables.h"
#include "base/str.h"
#include "base/yaml/rewrite.h"
#include "base/yaml/secret_scan.h"
#include "runner/scenario/build.h"
#include "runner/scenario/scenario.h"
#include "runner/scenario/texts.h"

struct scenario_copy {
	struct yaml_edits edits;
	struct pair_list *variables;
};

static bool copy_text_is_typed(enum text_kind kind, const struct ynode *n)
{
	return kind == TEXT_COMMAND || kind == TEXT_PROSE ||
	       (kind == TEXT_NAME && strstr(n->text, "://"));
}

/* A text that is no YAML is refused later, and has no layout to keep. */
static char *scenario_copy_write(const char *text, scenario_text_fn *edit,
				 struct pair_list *variables)
{
	struct scenario_copy c = {.variables = variables};
	struct diags ignored = DIAGS_INIT;
	struct yaml_doc doc = {0};
	char *copy;

	if (scenario_read_tree(&doc, "copy", text, &ignored) == 0) {
		scenario_each_text(doc.root, edit, &c);
		copy = yaml_rewrite(&doc, &c.edits,
				    variables ? secret_hide_credentials : secret_hide);
	} else {
		copy = secret_hide(text);
	}
	yaml_edits_release(&c.edits);
	yaml_release(&doc);
	diags_release(&ignored);
	return copy;
}

/* Settings and headers were hidden when the file was read. */
static void copy_hide_text(void *arg, enum text_kind kind, UNUSED const char *key,
			   struct ynode *n)
{
	struct scenario_copy *c = arg;

	if (copy_text_is_typed(kind, n))
		yaml_edits_add(&c->edits, n, secret_hide(n->text));
}

char *scenario_without_secrets(const char *text)
{
	return scenario_copy_write(text, copy_hide_text, NULL);
}

/* `written` has "$$" for each '$'. */
static void copy_add_reference(struct pair_list *variables, const char *kind,
			       const char *name, const char *written, struct strbuf *out)
{
	struct strbuf value = STRBUF_INIT;

	if (yaml_interpolate_text(written, scenario_environment, NULL, NULL, &value,
				  NULL) < 0)
		strbuf_addstr(&value, written);
	strbuf_addf(out, "${%s:?}",
		    secret_variable_add(variables, kind, name, strbuf_text(&value)));
	strbuf_release(&value);
}

static void copy_refer_to_credential(void *variables, const char *name, const char *value,
				     struct strbuf *out)
{
	copy_add_reference(variables, "secret", name, value, out);
}

/* Caller frees. */
static char *copy_refer_to_whole(struct pair_list *variables, const char *kind,
				 const char *name, const char *written)
{
	size_t scheme = secret_variable_scheme_length(written);
	struct strbuf out = STRBUF_INIT;

	strbuf_add(&out, written, scheme);
	copy_add_reference(variables, kind, name, written + scheme, &out);
	return strbuf_detach(&out);
}

static void copy_refer_in_text(void *arg, enum text_kind kind, const char *key,
			       struct ynode *n)
{
	struct scenario_copy *c = arg;
	bool is_setting = kind == TEXT_SETTING || kind == TEXT_HEADER;
	char *text;

	if (!ynode_is_scalar(n) || (!is_setting && !copy_text_is_typed(kind, n)) ||
	    (kind == TEXT_SETTING && written_setting_is_harmless(key, n->text)))
		return;
	if (kind == TEXT_PROSE) /* it is not expanded */
		text = secret_hide_credentials(n->text);
	else if (is_setting && !text_has_variable(n->text))
		text = copy_refer_to_whole(c->variables,
					   kind == TEXT_HEADER ? "header" : "secret", key,
					   n->text);
	else
		text = secret_replace_credentials(n->text, copy_refer_to_credential,
						  c->variables);
	yaml_edits_add(&c->edits, n, text);
}

char *scenario_with_variables(const char *text, struct pair_list *variables)
{
	return scenario_copy_write(text, copy_refer_in_text, variables);
}
