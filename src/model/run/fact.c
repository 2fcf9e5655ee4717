#include "model/run/fact.h"

#include "base/mem.h"
#include "base/strbuf.h"

static const struct {
	const char *word, *en, *ru;
} fact_rows[] = {[FACT_NONE] = {NULL, "", NULL},
#define FACT_ROW(id, word, en, ru) [FACT_##id] = {word, en, ru},
		 FACTS(FACT_ROW)
#undef FACT_ROW
};

static char *fact_place_name(const char *brace)
{
	return xstrndup(brace + 1, strcspn(brace + 1, "}"));
}

struct fact fact_new(enum fact_id id, const char *const *values)
{
	struct fact f = {.id = xstrdup_or_null(fact_rows[id].word)};

	for (const char *at = fact_rows[id].en;
	     values && *values && (at = strchr(at, '{')); at++) {
		char *name = fact_place_name(at);

		if (!params_get(&f.values, name))
			params_set(&f.values, name, *values++, 0);
		free(name);
	}
	return f;
}

struct fact fact_copy(const struct fact *f)
{
	struct fact copy = {.id = xstrdup_or_null(f->id)};

	for (size_t i = 0; i < f->values.len; i++)
		params_set(&copy.values, f->values.item[i].name, f->values.item[i].text,
			   0);
	return copy;
}

void fact_release(struct fact *f)
{
	free(f->id);
	params_release(&f->values);
	*f = (struct fact){0};
}

enum fact_id fact_id(const struct fact *f)
{
	for (size_t i = FACT_NONE + 1; f->id && i < ARRAY_LEN(fact_rows); i++)
		if (strcmp(f->id, fact_rows[i].word) == 0)
			return (enum fact_id)i;
	return FACT_NONE;
}

const char *fact_value(const struct fact *f, const char *name)
{
	return params_text(&f->values, name, "");
}

void fact_partitions(const struct fact *f, struct ids *out)
{
	const char *at = strchr(fact_value(f, "partitions"), '/');
	char *end;

	while (at) {
		long p = strtol(at + 1, &end, 10);

		if (end == at + 1 || p < 0 || p > INT32_MAX)
			return;
		ids_add(out, (int32_t)p);
		at = *end == ',' ? end : NULL;
	}
}

char *fact_sentence(const struct fact *f, enum lang lang)
{
	enum fact_id id = fact_id(f);
	const char *at = lang == LANG_RU && fact_rows[id].ru ? fact_rows[id].ru
							     : fact_rows[id].en;
	struct strbuf out = STRBUF_INIT;

	for (const char *brace; (brace = strchr(at, '{'));) {
		char *name = fact_place_name(brace);

		strbuf_add(&out, at, (size_t)(brace - at));
		strbuf_addstr(&out, fact_value(f, name));
		at = brace + strlen(name) + strlen("{}");
		free(name);
	}
	strbuf_addstr(&out, at);
	return strbuf_detach(&out);
}

bool fact_is_for_account(const struct fact *f)
{
	enum fact_id id = fact_id(f);

	return id == FACT_NO_SECOND_INSTANCE ||
	       (id >= FACT_TABLES_LISTED && id <= FACT_TABLE_NOT_COMPARED);
}

bool fact_is_fatal(const struct fact *f)
{
	enum fact_id id = fact_id(f);

	return id == FACT_FATAL || id == FACT_FATAL_REPLACED ||
	       id == FACT_FATAL_SAME_ID || id == FACT_FATAL_NOT_REPLACED ||
	       id == FACT_JAVA_ENDED;
}

bool fact_starts_client(const struct fact *f)
{
	enum fact_id id = fact_id(f);

	return id == FACT_STARTED || id == FACT_RESTARTED;
}

bool fact_ends_client(const struct fact *f)
{
	enum fact_id id = fact_id(f);

	return id == FACT_STOPPED || id == FACT_KILLED || id == FACT_STOP_IGNORED ||
	       id == FACT_HAD_ENDED;
}
