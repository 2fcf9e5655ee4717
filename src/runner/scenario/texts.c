#include "runner/scenario/texts.h"

#include "base/str.h"
#include "base/word_list.h"
#include "model/plan/request_id.h"
#include "model/plan/setup_values.h"

#include <ctype.h>
#include <strings.h>

/* Other keys take names, numbers and paths. */
#define KEYS_OF_NAMES    "topics workloads hosts place"
#define KEYS_OF_SETTINGS "config client variables settings"
#define KEYS_OF_PROSE    "title about question note text en ru"
#define KEYS_OF_COMMANDS                                                                              \
	"command commands maintenance program run undo setup invariant url body key contains reason " \
	"engine_stop engine_kill engine_start"

bool text_has_variable(const char *written)
{
	for (const char *text = written; (text = strchr(text, '$'));
	     text += text[1] == '$' ? 2 : 1)
		if (text[1] == '{' || text[1] == '_' || isalpha((unsigned char)text[1]))
			return true;
	return false;
}

/* "X-Tenant-Id: 7": too short to be a credential, even a PIN. */
static bool is_small_number(const char *value)
{
	return *value && strlen(value) <= 3 && !value[strspn(value, "0123456789")];
}

/* "Bearer {{TOKEN}}" */
static bool header_is_from_setup(const char *value)
{
	static const char *const schemes[] = {"", "Bearer ", "Basic ", "Token "};

	for (size_t i = 0; i < ARRAY_LEN(schemes); i++)
		if (str_starts(value, schemes[i]) &&
		    text_is_setup_name(value + strlen(schemes[i])))
			return true;
	return false;
}

bool header_is_public(const char *name, const char *value)
{
	return !text_has_variable(value) &&
	       (is_small_number(value) || header_is_from_setup(value) ||
		strcasecmp(name, "Content-Type") == 0 ||
		strcasecmp(name, "Accept") == 0 || strcmp(name, "__TypeId__") == 0 ||
		strcmp(value, id_placeholder(ID_TEXT)) == 0 ||
		strcmp(value, id_placeholder(ID_UUID)) == 0 ||
		strcmp(value, id_placeholder(ID_NUMBER)) == 0);
}

struct text_walk {
	scenario_text_fn *use;
	void *arg;
};

static enum text_kind text_kind_of(const char *key, bool is_question)
{
	if (word_list_has(KEYS_OF_COMMANDS, key))
		return TEXT_COMMAND;
	if (word_list_has(KEYS_OF_PROSE, key) || (is_question && strcmp(key, "ask") == 0))
		return TEXT_PROSE;
	return TEXT_NAME;
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than YAML_MAX_DEPTH */
static void text_walk_node(const struct text_walk *w, const char *key, struct ynode *n,
			   bool is_question)
{
	bool has_settings = ynode_is_map(n) && word_list_has(KEYS_OF_SETTINGS, key);
	bool has_headers = ynode_is_map(n) && strcmp(key, "headers") == 0;

	if (ynode_is_scalar(n))
		w->use(w->arg, text_kind_of(key, is_question), key, n);
	yaml_foreach (e, n) {
		const char *inner = e->key && strcmp(key, "commands") != 0 ? e->key->text
									   : key;

		if (has_settings) {
			w->use(w->arg, TEXT_SETTING, inner, e->value);
		} else if (has_headers) {
			if (!header_is_public(inner, e->value->text))
				w->use(w->arg, TEXT_HEADER, inner, e->value);
		} else {
			w->use(w->arg, TEXT_KEY, inner, e->value);
			text_walk_node(w, word_list_has(KEYS_OF_NAMES, key) ? "" : inner,
				       e->value,
				       is_question || strcmp(key, "questions") == 0);
		}
	}
}

void scenario_each_text(struct ynode *root, scenario_text_fn *use, void *arg)
{
	text_walk_node(&(struct text_walk){use, arg}, "", root, false);
}
