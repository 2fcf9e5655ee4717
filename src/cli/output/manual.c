#include "cli/output/manual.h"

#include "base/layout.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/help/codes.h"
#include "cli/help/term.h"
#include "cli/output/manual_lists.h"

#include <ctype.h>

/* ---- mdoc ---- */

enum { LINE = 79 };

/* With what roff would take for its own escaped, a line to a sentence. */
static void mdoc_append_escaped(const char *t, struct strbuf *out)
{
	for (char before = ' '; *t; before = *t++) {
		if (*t == '\\')
			strbuf_addstr(out, "\\e");
		else if (*t == '-' && t[1] == '-')
			strbuf_addstr(out, "\\-");
		else if (*t == ' ' && strchr(".?!", before) && t[1])
			strbuf_addch(out, '\n');
		else
			strbuf_addch(out, *t);
	}
}

/* Running text: lines of its own, of which none may look like a request. */
static void mdoc_append_text(const char *t, struct strbuf *out)
{
	struct strbuf plain = STRBUF_INIT, lines = STRBUF_INIT;

	mdoc_append_escaped(t, &plain);
	layout_wrap(&lines, strbuf_text(&plain), 0, 0, LINE);
	for (const char *p = strbuf_text(&lines); *p; p += strcspn(p, "\n") + 1) {
		if (*p == '.' || *p == '\'')
			strbuf_addstr(out, "\\&");
		strbuf_addf(out, "%.*s\n", (int)strcspn(p, "\n"), p);
	}
	strbuf_release(&plain);
	strbuf_release(&lines);
}

/* An argument of a macro. */
static void mdoc_append_quoted(const char *t, struct strbuf *out)
{
	strbuf_addch(out, '"');
	for (; *t; t++) {
		if (*t == '"')
			strbuf_addstr(out, "\\(dq");
		else if (*t == '\\')
			strbuf_addstr(out, "\\e");
		else
			strbuf_addch(out, *t);
	}
	strbuf_addch(out, '"');
}

static void mdoc_append_header(const char *name, int section, const char *about,
			       struct strbuf *out)
{
	strbuf_addstr(out, ".Dd $Mdocdate$\n.Dt ");
	for (const char *p = name; *p; p++)
		strbuf_addch(out, (char)toupper((unsigned char)*p));
	strbuf_addf(out, " %d\n.Os\n.Sh NAME\n.Nm %s\n.Nd %s\n", section, name, about);
}

static void mdoc_append_section(const char *title, struct strbuf *out)
{
	strbuf_addf(out, ".Sh %s\n", title);
}

static void mdoc_append_item(const char *name, const char *help, struct strbuf *out)
{
	strbuf_addstr(out, ".It Cm ");
	mdoc_append_quoted(name, out);
	strbuf_addch(out, '\n');
	mdoc_append_text(help, out);
}

static void mdoc_begin_list(UNUSED const char *columns, struct strbuf *out)
{
	strbuf_addstr(out, ".Bl -tag -width Ds\n");
}

static void mdoc_end_list(struct strbuf *out)
{
	strbuf_addstr(out, ".El\n");
}

static void mdoc_append_heading(const char *name, struct strbuf *out)
{
	strbuf_addf(out, ".Ss \"%s\\&\"\n", name); /* a "]" at the end is no delimiter */
}

/* A heading begins a paragraph by itself. */
static void mdoc_append_paragraph(const char *text, struct strbuf *out)
{
	size_t len;

	if (!str_starts(str_last_line(strbuf_text(out), &len), ".S"))
		strbuf_addstr(out, ".Pp\n");
	mdoc_append_text(text, out);
}

static void mdoc_append_key(const struct field *f, struct strbuf *out)
{
	strbuf_addstr(out, ".It Cm ");
	mdoc_append_quoted(f->name, out);
	if (f->fallback) {
		strbuf_addstr(out, " Pq default: ");
		mdoc_append_quoted(f->fallback, out);
	} else if (f->flags & FIELD_REQUIRED) {
		strbuf_addstr(out, " Pq required");
	}
	strbuf_addch(out, '\n');
	mdoc_append_text(f->help, out);
	if (f->type == FIELD_CHOICE)
		mdoc_append_text(f->choices, out);
}

static const struct markup mdoc = {mdoc_append_heading, mdoc_append_paragraph,
				   mdoc_begin_list,     mdoc_append_item,
				   mdoc_append_key,     mdoc_end_list};

/* ---- kchaos(1) ---- */

/* With what to do: the page is read where kchaos cannot be asked. */
static void list_messages(struct strbuf *out)
{
	mdoc_begin_list(NULL, out);
	for (const struct code_row *r = code_rows; r->text; r++) {
		const struct code_advice *a = code_advice(r->code);
		char *all = xasprintf("%s (%s). %s %s", r->meaning,
				      code_kind_name(r->kind), a->why, a->mend);

		mdoc_append_item(r->text, all, out);
		free(all);
	}
	mdoc_end_list(out);
}

static void manual_format_program(struct strbuf *out)
{
	mdoc_append_header("kchaos", 1,
			   "fault injection and availability tests for Kafka clusters",
			   out);
	mdoc_append_section("SYNOPSIS", out);
	strbuf_addstr(out, ".Nm\n.Ar command\n.Op Ar options\n.Ar ...\n");
	mdoc_append_section("DESCRIPTION", out);
	mdoc_append_text(
		"Starts a Kafka cluster in containers, loads it, injects the faults of a scenario, and reports when, for how long and for which clients the cluster was unavailable, and whether records were lost.",
		out);
	manual_list_commands(&mdoc, out);
	mdoc_append_heading("Options", out);
	manual_list_options(&mdoc, out);
	mdoc_append_section("ENVIRONMENT", out);
	manual_list_environment(&mdoc, out);
	mdoc_append_section("FILES", out);
	mdoc_begin_list(NULL, out);
	mdoc_append_item("runs/NAME-TIME", "run directories; see kchaos-run(5)", out);
	mdoc_append_item("PREFIX/share/kchaos/scenarios", "the scenarios of kchaos", out);
	mdoc_end_list(out);
	mdoc_append_section("EXIT STATUS", out);
	manual_list_terms(&mdoc, TERM_EXIT_CODE, out);
	mdoc_append_section("EXAMPLES", out);
	strbuf_addstr(
		out,
		".Dl kchaos init mine && kchaos run mine/minority-outage.yaml\n"
		".Dl kchaos explain NOT_ENOUGH_REPLICAS\n"
		".Dl kchaos report runs/minority-outage-20261122-101500 \\-\\-format md\n");
	mdoc_append_section("TERMS", out);
	manual_list_terms(&mdoc, TERM_CONCEPT, out);
	mdoc_append_section("DIAGNOSTICS", out);
	mdoc_append_text(
		"Errors, warnings and reasons for an inconclusive verdict end with a code in brackets. For each code, this list has its meaning, the cause and how to fix it. kchaos explain CODE prints the same.",
		out);
	list_messages(out);
	mdoc_append_section("SEE ALSO", out);
	strbuf_addstr(out, ".Xr kchaos-run 5 ,\n.Xr kchaos-scenario 5\n");
}

/* ---- kchaos-scenario(5) ---- */

static void manual_append_terms(enum term_kind kind, const char *title,
				struct strbuf *out)
{
	mdoc_append_section(title, out);
	mdoc_append_text(term_kind_help(kind), out);
	manual_list_keys(&mdoc, kind, out);
}

static void manual_format_scenario(struct strbuf *out)
{
	mdoc_append_header("kchaos-scenario", 5, "format of scenario files", out);
	mdoc_append_section("DESCRIPTION", out);
	mdoc_append_text(
		"A scenario is a YAML file. It defines a cluster, topics, workloads, phases with actions, and expectations. kchaos checks the whole file before it starts anything.",
		out);
	manual_append_terms(TERM_SECTION, "THE FILE", out);
	manual_append_terms(TERM_ACTION, "ACTIONS OF A PHASE", out);
	mdoc_append_section("SELECTORS", out);
	manual_list_terms(&mdoc, TERM_SELECTOR, out);
	manual_append_terms(TERM_EXPECTATION, "EXPECTATIONS", out);
	mdoc_append_section("VALUES", out);
	manual_list_terms(&mdoc, TERM_UNIT, out);
	mdoc_append_section("SEE ALSO", out);
	strbuf_addstr(out, ".Xr kchaos 1 ,\n.Xr kchaos-run 5\n");
}

/* ---- kchaos-run(5) ---- */

static void manual_format_run_dir(struct strbuf *out)
{
	static const struct {
		const char *name, *help;
	} rows[] = {
		{"run.json",
		 "plan, topology and environment, written before the run starts; the only required file"},
		{"scenario.yaml, compose.yaml",
		 "copies of the scenario and the Compose file"},
		{"events.jsonl",
		 "events of the run: phases, actions, workloads, verification"},
		{"observer.jsonl", "cluster state as reported by each node"},
		{"engine.jsonl", "events of the Docker daemon about the nodes"},
		{"load.jsonl",
		 "events of the workloads: start, end of the warm-up, fatal errors, group assignments"},
		{"snapshots.jsonl", "cluster state at the start and end of each phase"},
		{"instrument.jsonl", "delays and CPU usage of kchaos itself"},
		{"load/",
		 "one row for each record sent, record received or request; for throughput workloads, one row for many records"},
		{"settle/", "results of the verification at the end of the run"},
		{"logs/",
		 "logs of the nodes, with times relative to the start of the run"},
		{"kchaos.log", "log of kchaos"},
		{"results.json", "all results as JSON"},
		{"report.html, report.md, junit.xml",
		 "reports that a run writes automatically"},
	};

	mdoc_append_header("kchaos-run", 5, "format of run directories", out);
	mdoc_append_section("DESCRIPTION", out);
	mdoc_append_text(
		"A run directory contains everything that a run recorded. Analysis, verdict and reports use only this data, so they can be repeated with identical results. Times are nanoseconds since the start of the run (monotonic clock).",
		out);
	mdoc_append_section("FILES", out);
	mdoc_begin_list(NULL, out);
	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		mdoc_append_item(rows[i].name, rows[i].help, out);
	mdoc_end_list(out);
	mdoc_append_section("OUTCOMES", out);
	manual_list_terms(&mdoc, TERM_OUTCOME, out);
	mdoc_append_section("REASONS", out);
	mdoc_append_text(term_kind_help(TERM_REASON), out);
	manual_list_terms(&mdoc, TERM_REASON, out);
	mdoc_append_section("STATES", out);
	mdoc_append_text(term_kind_help(TERM_STATE), out);
	manual_list_terms(&mdoc, TERM_STATE, out);
	mdoc_append_section("SEE ALSO", out);
	strbuf_addstr(out, ".Xr kchaos 1 ,\n.Xr kchaos-scenario 5\n");
}

const struct manual_page manual_pages[] = {
	{"kchaos", 1, manual_format_program},
	{"kchaos-scenario", 5, manual_format_scenario},
	{"kchaos-run", 5, manual_format_run_dir},
	{0},
};
