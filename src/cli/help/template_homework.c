/* template_homework.c - the steps, expectations and questions of `homework` for a cluster: scenarios/homework.in. */
#include "cli/help/template.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/params.h"
#include "base/shipped.h"
#include "model/messages/catalogue.h"

enum { HOMEWORK_BYTES = 256 * 1024 };

struct cluster_shape cluster_shape_of(const struct topology *t)
{
	return (struct cluster_shape){t->len, topology_brokers(t), topology_voters(t)};
}

/* False: the steps are not possible. A kind of cluster has the value 1 or 0. */
static bool homework_values(struct cluster_shape c, struct params *out)
{
	size_t both = c.brokers + c.voters - c.nodes, spare = quorum_minority(c.voters);
	bool is_combined = spare && both == c.voters, is_dedicated = spare && !both;
	size_t minority = is_combined ? spare : quorum_minority(c.brokers);
	size_t stopped = minority + (is_dedicated ? spare : 0),
	       back = is_dedicated ? 2 : 1;
	const struct {
		const char *name;
		size_t value;
	} rows[] = {
		{"combined", is_combined},
		{"dedicated", is_dedicated},
		/* The quorum survives no failure, so only brokers are stopped; a single controller afterwards. */
		{"fragile", !spare},
		{"single", c.voters == 1 && !both},
		{"shared", c.nodes == c.brokers},
		{"apart", c.nodes != c.brokers},
		{"morevoters", spare > 1},
		{"morebrokers", !is_combined && minority > 1},
		{"nodes", c.nodes},
		{"brokers", c.brokers},
		{"voters", c.voters},
		/* of a broker */
		{"roles", c.nodes == c.brokers ? 2 : 1},
		/* Brokers: stopped in 5a, the same without the first, in sync then; stopped in 5b, and running then. */
		{"minority", minority},
		{"others", minority - 1},
		{"isr", c.brokers - minority},
		{"down", minority + 1},
		{"left", c.brokers - minority - 1},
		/* Nodes: stopped with the controller in 5a, running in 5b, started in 5c, and in 5d. */
		{"stopped", spare ? stopped : 0},
		{"running", c.nodes - stopped - back},
		{"back", back},
		{"rest", stopped},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		char *text = xasprintf("%zu", rows[i].value);

		params_set(out, rows[i].name, text, (int64_t)rows[i].value);
		free(text);
	}
	return c.voters && c.brokers >= TEMPLATE_LEAST &&
	       (is_combined || is_dedicated || (!spare && c.brokers - both > minority));
}

/* "?a b|text": returns the text, or NULL if the cluster is of none of these kinds. */
static const char *homework_line_text(const char *line, const struct params *values)
{
	const char *bar = *line == '?' ? strchr(line, '|') : NULL;
	bool is_kept = false;

	for (const char *at = line + 1; bar && at < bar; at += strcspn(at, " |") + 1) {
		char *kind = xstrndup(at, strcspn(at, " |"));

		is_kept |= params_num(values, kind, 0) != 0;
		free(kind);
	}
	return !bar ? line : is_kept ? bar + 1 : NULL;
}

/* Two forms are for one and for more, in either language; three are Russian. */
static void homework_fill_line(const char *text, const struct params *values,
			       struct strbuf *out)
{
	for (const char *open, *close;
	     (open = strchr(text, '<')) && (close = strchr(open, '>'));
	     text = close + 1) {
		const char *how = open + strcspn(open, ":=>");
		char *name = xstrndup(open + 1, (size_t)(how - open - 1));
		char *place = xasprintf("{0%.*s}", (int)(close - how), how);
		const char *value = params_text(values, name, "?");

		strbuf_add(out, text, (size_t)(open - text));
		phrase_fill(out, place,
			    strchr(place, '|') == strrchr(place, '|') ? LANG_EN : LANG_RU,
			    &value);
		free(place);
		free(name);
	}
	strbuf_addf(out, "%s\n", text);
}

char *template_homework(struct cluster_shape shape)
{
	char *path = shipped_path("scenarios/homework.in");
	struct strbuf text = STRBUF_INIT, out = STRBUF_INIT;
	struct params values = {0};
	struct err missing = {0};
	bool fits = homework_values(shape, &values) &&
		    file_read(path, HOMEWORK_BYTES, &text, &missing) == 0;

	for (char *rest = text.buf; fits && rest && *rest;) {
		const char *line = homework_line_text(strsep(&rest, "\n"), &values);

		if (line)
			homework_fill_line(line, &values, &out);
	}
	params_release(&values);
	strbuf_release(&text);
	free(path);
	return fits ? strbuf_detach(&out) : NULL;
}
