#include "runner/fault/override_layer.h"

#include "base/mem.h"
#include "runner/fault/job.h"
#include "runner/fault/stored.h"

void override_layer_release(struct override_layer *o)
{
	free(o->thing);
	free(o->before);
	free(o->mine);
	*o = (struct override_layer){0};
}

static void override_layer_append_value(struct strbuf *out, const char *value)
{
	strbuf_addf(out, "\n%c%s", value ? '=' : '-', value ? value : "");
}

char *override_layer_detail(const struct override_layer *o)
{
	struct strbuf b = STRBUF_INIT;

	strbuf_addstr(&b, o->thing);
	override_layer_append_value(&b, o->before);
	override_layer_append_value(&b, o->mine);
	return strbuf_detach(&b);
}

/* Reads the next line, which begins with '=' or '-' (not set), and moves *rest. */
static bool override_layer_parse_value(const char **rest, char **out)
{
	const char *line = *rest;
	size_t len;

	if (*line != '\n' || (line[1] != '=' && line[1] != '-'))
		return false;
	len = strcspn(line + 2, "\n");
	*out = line[1] == '=' ? xstrndup(line + 2, len) : NULL;
	*rest = line + 2 + len;
	return true;
}

bool override_layer_parse(const char *detail, struct override_layer *out)
{
	struct override_layer o = {0};
	const char *rest = detail + strcspn(detail, "\n");

	o.thing = xstrndup(detail, (size_t)(rest - detail));
	if (override_layer_parse_value(&rest, &o.before) &&
	    override_layer_parse_value(&rest, &o.mine) && *rest == '\0') {
		*out = o;
		return true;
	}
	override_layer_release(&o);
	return false;
}

static bool override_layer_parse_if_about(const struct undo_entry *in, const char *thing,
					  struct override_layer *out)
{
	if (!override_layer_parse(in->detail, out))
		return false;
	if (strcmp(out->thing, thing) == 0)
		return true;
	override_layer_release(out);
	return false;
}

bool override_layer_find_before(struct journal *j, enum undo undo, const char *thing,
				char **out_before)
{
	struct undo_entries pending;
	bool found = false;

	journal_list(j, undo, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len && !found; i++) {
		struct override_layer o;

		found = override_layer_parse_if_about(&pending.item[i], thing, &o);
		if (!found)
			continue;
		*out_before = o.before;
		o.before = NULL;
		override_layer_release(&o);
	}
	undo_entries_release(&pending);
	return found;
}

int override_layer_add_undo(struct action_result *r, struct journal *j, enum undo undo,
			    const char *thing, const char *now, const char *value,
			    struct err *e)
{
	struct override_layer o = {.thing = xstrdup(thing),
				   .mine = xstrdup_or_null(value)};
	char *detail;
	int rc;

	if (!override_layer_find_before(j, undo, thing, &o.before) && now)
		o.before = xstrdup(now);
	detail = override_layer_detail(&o);
	rc = result_add_undo(r, j, undo, NULL, detail, e);
	free(detail);
	override_layer_release(&o);
	return rc;
}

char *override_layer_without(struct journal *j, enum undo undo, int64_t number,
			     const struct override_layer *o)
{
	char *value = xstrdup_or_null(o->before);
	struct undo_entries pending;

	journal_list(j, undo, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) { /* oldest first: the last one counts */
		struct override_layer other;

		if (pending.item[i].number == number ||
		    !override_layer_parse_if_about(&pending.item[i], o->thing, &other))
			continue;
		free(value);
		value = other.mine;
		other.mine = NULL;
		override_layer_release(&other);
	}
	undo_entries_release(&pending);
	return value;
}

int override_layer_open(const struct undo_job *job, struct override_layer *out,
			char **out_value, struct err *e)
{
	bool is_there;

	if (undo_cluster_is_there(job, &is_there, e) < 0)
		return -1;
	if (!is_there) {
		stored_warn_orphan(job->cluster, job->undo_entry);
		return 0;
	}
	if (!override_layer_parse(job->undo_entry->detail, out))
		return undo_damaged(job, e);
	*out_value = override_layer_without(job->journal, job->undo_entry->undo,
					    job->undo_entry->number, out);
	return 1;
}
