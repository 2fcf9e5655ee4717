#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "base/str.h"

#include <inttypes.h>

struct fix_section fix_sections[FIX_SECTIONS];

const struct fix_row *fix_row_at(size_t index)
{
	for (size_t i = 0; i < FIX_SECTIONS; index -= fix_sections[i++].len)
		if (index < fix_sections[i].len)
			return &fix_sections[i].rows[index];
	return NULL;
}

/* ---- a change, compared with what the run had ---- */

char *advice_setting_text(enum setting_id id, int64_t value)
{
	if (!kafka_setting_rows[id].unit)
		return xstrdup(value ? "true" : "false");
	return xasprintf("%" PRId64, value / kafka_setting_rows[id].unit);
}

/* Of the nodes' settings, a run knows those that predictions use, and those of `--set`. "": unknown. Caller frees. */
static char *change_present_value(const struct fix_change *change,
				  const struct fix_case *c)
{
	const struct effective_settings *settings;
	enum setting_id id = kafka_setting_of_key(change->setting);
	const struct plan *plan = c->search->plan;
	struct setting_value has;

	if (change->find_present)
		return change->find_present(c);
	if (change->scope == ADVICE_OF_WORKLOAD)
		return xstrdup(params_text(&c->client->config, change->setting,
					   change->usual ? change->usual : ""));
	for (size_t i = 0; id == SETTING_COUNT && i < plan->overrides.len; i++)
		if (strcmp(plan->overrides.items[i].name, change->setting) == 0)
			return xstrdup(override_value(&plan->overrides.items[i]));
	if (id == SETTING_COUNT)
		return xstrdup("");
	settings = &case_findings(c)->run->settings;
	has = change->scope == ADVICE_OF_TOPIC
		      ? topic_setting_at(settings, c->topic, id, c->when.to_ns)
		      : cluster_setting_at(settings, id, c->when.to_ns);
	return has.source == SOURCE_UNKNOWN ? xstrdup("")
					    : advice_setting_text(id, has.value);
}

static bool change_is_made(enum change_direction direction,
			   const struct advised_setting *c)
{
	int64_t now, advised;

	if (direction == CHANGE_TO || !str_to_int(c->value, &now) ||
	    !str_to_int(c->advised, &advised))
		return strcmp(c->value, c->advised) == 0;
	return direction == CHANGE_UP_TO ? now >= advised : now <= advised;
}

/* Only producers and consumers take settings. */
static bool change_has_owner(const struct fix_change *change, const struct fix_case *c)
{
	if (!change->setting || change->scope == ADVICE_OF_NODES)
		return change->setting;
	if (change->scope == ADVICE_OF_TOPIC)
		return c->topic;
	return c->client && (c->client->kind == WORKLOAD_PRODUCE ||
			     c->client->kind == WORKLOAD_CONSUME);
}

/* False: it has no value, or changes nothing. */
static bool change_find(const struct fix_change *change, const struct fix_case *c,
			struct advised_setting *out)
{
	if (!change_has_owner(change, c))
		return false;
	*out = (struct advised_setting){change->setting, change_present_value(change, c),
					change->value ? xstrdup(change->value)
						      : change->find_value(c)};
	if (out->advised && !change_is_made(change->direction, out))
		return true;
	free(out->value);
	free(out->advised);
	return false;
}

/* ---- one row ---- */

struct next_step fix_row_step(const struct fix_row *row, enum advice_scope scope,
			      const char *of, struct advised_setting change)
{
	struct next_step step = next_step_of_change(scope, of, change);

	step.rule = row->name;
	step.kind = row->terms ? row->name : NULL;
	step.is_hint = row->is_hint;
	return step;
}

/* Without a change if the row has none, or the run had them. */
static struct next_step fix_row_changes(const struct fix_row *row,
					const struct fix_case *c)
{
	const struct fix_change *change = &row->change;
	struct advised_setting found;
	struct next_step step;

	if (!change_find(change, c, &found) &&
	    !change_find(change = &row->or_else, c, &found))
		return fix_row_step(row, ADVICE_OF_NODES, NULL,
				    (struct advised_setting){0});
	step = fix_row_step(row, change->scope,
			    change->scope == ADVICE_OF_NODES   ? NULL
			    : change->scope == ADVICE_OF_TOPIC ? c->topic
							       : c->client->name,
			    found);
	if (change_find(&row->with, c, &found))
		step.changes[step.n_changes++] = found;
	return step;
}

/* Of a row whose changes change nothing. */
static bool fix_row_is_in_effect(const struct fix_row *row, const struct fix_case *c)
{
	const struct fix_change *last = row->or_else.setting ? &row->or_else
							     : &row->change;

	return row->terms ||
	       (change_has_owner(last, c) && last->direction == CHANGE_TO && last->value);
}

static struct message fix_row_sentence(const struct fix_case *c, fix_sentence *say,
				       bool has, enum msg_id id)
{
	if (say)
		return say(c);
	return has ? MESSAGE_OF(id, c->name) : MESSAGE_NONE;
}

static struct fix_case fix_case_complete(struct fix_case c)
{
	if (c.client && !c.name)
		c.name = c.client->name;
	if (c.client && !c.topic)
		c.topic = c.client->topic;
	if (!c.when.from_ns && !c.when.to_ns)
		c.when = c.search->scope;
	return c;
}

bool fix_row_advise(const struct fix_row *row, struct fix_case c)
{
	struct next_step step;
	struct message words;

	c = fix_case_complete(c);
	if (row->give)
		return row->give(row, &c);
	step = fix_row_changes(row, &c);
	if (!step.n_changes && fix_row_is_in_effect(row, &c))
		return false;
	words = fix_row_sentence(&c, row->say, row->has_words, row->words);
	step.cost = fix_row_sentence(&c, row->say_cost, row->has_cost, row->cost);
	if (row->terms)
		advise_change(c.search, step, words);
	else
		advise_step(c.search, step, words);
	return true;
}

static bool fix_row_holds(const struct fix_row *row, const struct fix_case *c)
{
	if (row->subject != c->subject ||
	    (row->cause != ANY_CAUSE && row->cause != c->cause))
		return false;
	for (size_t i = 0; i < ARRAY_LEN(row->when) && row->when[i]; i++)
		if (!row->when[i](c))
			return false;
	for (size_t i = 0; i < ARRAY_LEN(row->unless) && row->unless[i]; i++)
		if (row->unless[i](c))
			return false;
	return true;
}

/* ---- all rows ---- */

bool advise_by_rank(struct fix_case c, enum fix_rank least, enum fix_rank most)
{
	const struct fix_row *row;
	bool is_given = false;

	c = fix_case_complete(c);
	for (int rank = (int)most; !is_given && rank >= (int)least; rank--)
		for (size_t i = 0; (row = fix_row_at(i)); i++)
			if ((int)row->rank == rank && fix_row_holds(row, &c))
				is_given |= fix_row_advise(row, c);
	return is_given;
}

bool advise(struct fix_case c)
{
	return advise_by_rank(c, RANK_USUAL, RANK_PRECEDES);
}

static bool fix_row_has_term(const struct fix_row *row, const char *term)
{
	for (const char *at = row->terms; at && *at; at += *at == '|') {
		size_t len = strcspn(at, "|");

		if (len == strlen(term) && strncmp(at, term, len) == 0)
			return true;
		at += len;
	}
	return false;
}

char *advice_for_term(const char *term)
{
	struct strbuf text = STRBUF_INIT;
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++)
		if (fix_row_has_term(row, term))
			strbuf_addf(&text, "%s%s of the %s, if %s", text.len ? "; " : "",
				    row->change.setting,
				    advice_scope_name(row->change.scope), row->applies);
	return text.len ? strbuf_detach(&text) : NULL;
}
