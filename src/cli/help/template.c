#include "cli/help/template.h"

#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "base/yaml/quote.h"

const struct template_row template_rows[] = {
	{"minority", "minority-outage", "a minority of the nodes is stopped", true, true},
	{"majority", "majority-outage", "a majority of the nodes is killed", true, false},
	{"controller", "controller-outage", "the active controller is killed", true,
	 true},
	{"load", "load-test", "throughput, latency and a check of every record", true,
	 true},
	{"single", "one-broker", "the only broker is killed and comes back", false,
	 false},
	{"homework", "homework", "a course assignment, step by step", true, true},
	{"ci", "node-failures",
	 "a gate for pull requests, with jobs for GitHub and GitLab", true, true},
	{"pytest", NULL, "a fixture for your own tests", false, false},
	{"junit", NULL, "an extension for your own tests", false, false},
	{"kubernetes", NULL, "commands for a cluster on Kubernetes", false, false},
	{"systemd", NULL, "commands for a cluster under systemd, over ssh", false, false},
	{0},
};

const struct template_row *template_find(const char *name)
{
	for (const struct template_row *r = template_rows; r->name; r++)
		if (strcmp(r->name, name) == 0)
			return r;
	return NULL;
}

/* Appends `text`, each `from` in it as `to`. */
static void template_append_replaced(const char *text, const char *from, const char *to,
				     struct strbuf *out)
{
	size_t n = strlen(from);

	for (const char *at; (at = strstr(text, from)); text = at + n) {
		strbuf_add(out, text, (size_t)(at - text));
		strbuf_addstr(out, to);
	}
	strbuf_addstr(out, text);
}

/* In place. */
static void template_replace(struct strbuf *s, const char *from, const char *to)
{
	char *old = strbuf_detach(s);

	template_append_replaced(old, from, to, s);
	free(old);
}

static void template_replace_number(struct strbuf *s, const char *before, int from,
				    int to, const char *after)
{
	char *old = xasprintf("%s%d%s", before, from, after);
	char *new = xasprintf("%s%d%s", before, to, after);

	template_replace(s, old, new);
	free(old);
	free(new);
}

/* Of N voters: what is left when as many are down as may be. */
static int template_nodes_left(int nodes)
{
	return nodes - (nodes - 1) / 2;
}

/* The shipped files mention three nodes in their texts, too. */
static void generalise(struct strbuf *s)
{
	static const char *const words[][2] = {
		{"One of three nodes is", "A minority of the nodes is"},
		{"Two of three nodes are", "A majority of the nodes is"},
		{"one node down", "a minority down"},
		{"running without it", "running without them"},
		{"two nodes down", "a majority down"},
		{"Three combined nodes", "Combined nodes"},
		{"three nodes", "the nodes"},
		{"одного узла из трёх", "меньшинства узлов"},
		{"одного узла", "меньшинства узлов"},
		{"Один узел из трёх останавливается штатно: сначала он передаёт",
		 "Меньшинство узлов останавливается штатно: сначала каждый передаёт"},
		{"работа без него", "работа без них"},
		{"двух узлов из трёх", "большинства узлов"},
		{"двух узлов", "большинства узлов"},
		{"Два узла из трёх аварийно завершаются",
		 "Большинство узлов аварийно завершается"},
		{"три узла", "узлы"},
	};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		template_replace(s, words[i][0], words[i][1]);
}

/* "compose: ../compose/combined-3.yaml" */
static void move_compose(struct strbuf *s, const char *compose)
{
	const char *key = strstr(strbuf_text(s), "../compose/");
	struct strbuf value = STRBUF_INIT;
	char *path;

	if (!key)
		return;
	path = xstrndup(key, strcspn(key, " \n"));
	if (strpbrk(compose, " !\"#$%&'*,:>?@[]`{|}") || yaml_needs_escapes(compose))
		yaml_add_literal(&value, compose);
	template_replace(s, path, value.len ? strbuf_text(&value) : compose);
	strbuf_release(&value);
	free(path);
}

void template_scenario(const char *text, int nodes, const char *compose,
		       struct strbuf *out)
{
	struct strbuf s = STRBUF_INIT;

	strbuf_addstr(&s, text);
	move_compose(&s, compose);
	/* That file is not in the user's folder. */
	template_replace(&s, "\n# yaml-language-server: $schema=scenario.schema.json\n",
			 "");
	if (nodes > TEMPLATE_LEAST) {
		template_replace_number(&s, "replication: ", 3, nodes, "");
		template_replace_number(&s, "min.insync.replicas: ", 2,
					template_nodes_left(nodes), "");
		template_replace_number(&s, "payments, at_least: ", 2,
					template_nodes_left(nodes), "");
		template_replace(&s, "stop: broker-and-voter ",
				 "stop: minority         ");
		generalise(&s);
	}
	strbuf_add(out, s.buf, s.len);
	strbuf_release(&s);
}

static bool template_fit_homework(struct cluster_shape shape, struct strbuf *scenario)
{
	char *usual = template_homework((struct cluster_shape){3, 3, 3});
	bool is_homework = usual && strcmp(usual, strbuf_text(scenario)) == 0;
	char *fitted = is_homework ? template_homework(shape) : NULL;

	if (fitted) {
		strbuf_clear(scenario);
		strbuf_addstr(scenario, fitted);
	}
	free(fitted);
	free(usual);
	return is_homework;
}

void template_fit(struct cluster_shape shape, struct strbuf *scenario)
{
	bool is_not_three = shape.nodes != TEMPLATE_LEAST,
	     is_apart = shape.nodes != shape.brokers;
	const struct {
		bool applies;
		const char *from, *to;
	} words[] = {
		{is_not_three, "ne of three nodes", "ne node"},
		{is_not_three, "all three nodes", "all nodes"},
		{is_not_three, "as three nodes", "as the nodes"},
		{is_not_three, "одного узла из трёх", "одного узла"},
		{is_not_three, "узел из трёх", "узел"},
		{is_not_three, "всех трёх узл", "всех узл"},
		{is_apart, "Two of three nodes are",
		 "A majority of the controllers and as many brokers are"},
		{is_apart, "двух узлов из трёх",
		 "большинства контроллеров и стольких же брокеров"},
		{is_apart, "Два узла из трёх",
		 "Большинство контроллеров и столько же брокеров"},
		{is_apart, "controller, which is also a broker, is",
		 "controller and a broker are"},
		{shape.nodes > 1, "The only broker is killed and comes",
		 "All brokers are killed and come"},
		{shape.nodes > 1,
		 "Kafka is one node, as in most projects during development. It is",
		 "Every broker is"},
		{shape.nodes > 1, "Единственный брокер падает и возвращается",
		 "Все брокеры падают и возвращаются"},
		{shape.nodes > 1,
		 "Kafka состоит из одного узла, как в большинстве проектов во время разработки. Он",
		 "Каждый брокер"},
		{shape.voters > 1 || shape.brokers != TEMPLATE_LEAST,
		 "The only controller of three brokers", "Every controller"},
		{shape.voters > 1 || shape.brokers != TEMPLATE_LEAST,
		 "единственный контроллер кластера из трёх брокеров",
		 "каждый контроллер"},
	};

	if (template_fit_homework(shape, scenario))
		return;
	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (words[i].applies)
			template_replace(scenario, words[i].from, words[i].to);
	if (is_not_three && strstr(strbuf_text(scenario), " of majority"))
		generalise(scenario);
}

void template_add_lines(const char *key, const char *lines, struct strbuf *scenario)
{
	char *old = xasprintf("\n%s:\n", *key ? key : "topics");
	char *both = *key ? xasprintf("%s%s", old, lines)
			  : xasprintf("\n%s%s", lines, old + 1);

	template_replace(scenario, old, both);
	free(both);
	free(old);
}

void template_set_records(const char *records, struct strbuf *scenario)
{
	char *line = xasprintf("records: %s", records);

	template_replace(scenario, "records: 1000000", line);
	template_replace(scenario, "a million records", "records");
	template_replace(scenario, "миллион записей", "записи");
	free(line);
}

void template_add_replicas(int replicas, struct strbuf *scenario)
{
	char *lines = xasprintf(
		"\ncluster:\n  replicas: %d    # for topics that the project's services create with fewer\n",
		replicas);

	template_replace(scenario, "\ncluster:\n", lines);
	free(lines);
}

void template_add_kafka(const char *services, struct strbuf *scenario)
{
	struct strbuf lines = STRBUF_INIT;

	strbuf_addstr(&lines, "\ncluster:\n  kafka: ");
	yaml_add_literal(&lines, services);
	strbuf_addch(&lines, '\n');
	template_replace(scenario, "\ncluster:\n", strbuf_text(&lines));
	strbuf_release(&lines);
}

static void template_remove_line(struct strbuf *text, const char *begin)
{
	const char *at = strstr(strbuf_text(text), begin);
	SCOPED(text_free) char *line = at ? xstrndup(at, strcspn(at, "\n") + 1) : nullptr;

	if (line)
		template_replace(text, line, "");
}

void template_add_project(int nodes, const struct text_list *merge,
			  struct strbuf *scenario)
{
	struct strbuf lines = STRBUF_INIT;

	strbuf_addstr(
		&lines,
		"\ncluster:\n  services: all    # also those whose images must be pulled\n");
	if (nodes) {
		strbuf_addf(&lines, "  nodes: %d         # instead of the file's Kafka\n",
			    nodes);
		template_remove_line(scenario, "  - risks: 0");
		template_replace(scenario, " The Compose file must have no risks.", "");
	}
	for (size_t i = 0; i < merge->len; i++) {
		strbuf_addstr(&lines, i ? "" : "  merge: [");
		yaml_add_literal(&lines, merge->items[i]);
		strbuf_addstr(&lines, i + 1 < merge->len ? ", " : "]\n");
	}
	template_replace(scenario, "\ncluster:\n", strbuf_text(&lines));
	strbuf_release(&lines);
}

/* ---- CI jobs ---- */

/* The step of a shipped job that runs kchaos: from the last line before `command` that begins with `begin`, to the end of the
 * line with `command`. */
struct job_step {
	const char *begin, *command;
	void (*add_command)(const struct template_job *job, struct strbuf *out);
};

/* Replaces it by one step for each job. */
static int template_repeat_step(const struct job_step *step,
				const struct template_job *jobs, size_t len,
				struct strbuf *text, struct err *e)
{
	SCOPED(text_free) char *old = strbuf_detach(text);
	const char *command = strstr(old, step->command);
	const char *begin = command;

	if (!command)
		return err_set(e, CODE_WRONG_SHAPE,
			       "the shipped job has no '%s': install kchaos again",
			       step->command);
	while (begin > old && !str_starts(begin, step->begin))
		begin--;
	strbuf_add(text, old, (size_t)(begin - old));
	for (size_t i = 0; i < len; i++) {
		strbuf_add(text, begin, (size_t)(command - begin));
		step->add_command(&jobs[i], text);
	}
	strbuf_addstr(text, command + strcspn(command, "\n"));
	return 0;
}

static void template_add_inputs(const struct template_job *job, struct strbuf *out)
{
	strbuf_addstr(out, job->is_check ? "check: " : "scenario: ");
	yaml_add_quoted(out, job->path);
	if (job->options.len)
		strbuf_addstr(out, "\n          options: |");
	for (size_t i = 0; i < job->options.len; i++)
		strbuf_addf(out, "\n            %s", job->options.items[i]);
}

int template_github(const struct template_job *jobs, size_t len, struct strbuf *text,
		    struct err *e)
{
	static const struct job_step step = {
		"\n      - uses: ", "scenario: node-failures", template_add_inputs};

	return template_repeat_step(&step, jobs, len, text, e);
}

static void template_add_build(const struct template_job *job, struct strbuf *out)
{
	if (job->profiles) {
		strbuf_addstr(out, "COMPOSE_PROFILES=");
		shell_append_quoted(out, job->profiles);
		strbuf_addch(out, ' ');
	}
	strbuf_addstr(out, "docker compose");
	for (size_t i = 0; i < job->files.len; i++) {
		strbuf_addstr(out, " -f ");
		shell_append_quoted(out, job->files.items[i]);
	}
	strbuf_addstr(
		out,
		" build\n    - export KCHAOS_BUILD=no    # the container of kchaos has no BuildKit\n    - |\n      ");
}

/* One word for the shell, with variables for its secrets. */
static void template_add_option_value(struct strbuf *out, const char *value)
{
	while (*value) {
		const char *secret = strstr(value, JOB_SECRET_BEGIN);
		char *plain = xstrndup(value,
				       secret ? (size_t)(secret - value) : strlen(value));

		if (*plain)
			shell_append_quoted(out, plain);
		free(plain);
		if (!secret)
			return;
		secret += strlen(JOB_SECRET_BEGIN);
		value = secret + strcspn(secret, " ");
		strbuf_addf(out, "\"${%.*s:?}\"", (int)(value - secret), secret);
		value += strlen(JOB_SECRET_END);
	}
}

static void template_add_script(const struct template_job *job, struct strbuf *out)
{
	if (job->needs_buildkit)
		template_add_build(job, out);
	strbuf_addstr(out, job->is_check ? "kchaos check --compose " : "kchaos run ");
	shell_append_quoted(out, job->path);
	for (size_t i = 0; i < job->options.len; i++) {
		const char *option = job->options.items[i], *blank = strchr(option, ' ');

		strbuf_addstr(out, " \\\n        ");
		strbuf_add(out, option,
			   blank ? (size_t)(blank + 1 - option) : strlen(option));
		if (blank)
			template_add_option_value(out, blank + 1);
	}
	strbuf_addf(out, " --retry 2 -o runs/%s", job->is_check ? "check" : "kchaos");
}

int template_gitlab(const struct template_job *jobs, size_t len, struct strbuf *text,
		    struct err *e)
{
	static const struct job_step step = {"\n    - |", "kchaos run node-failures",
					     template_add_script};

	return template_repeat_step(&step, jobs, len, text, e);
}

/* ---- Compose files ---- */

/* The service of node n, made of that of node 1. */
static void service(const char *first, int n, struct strbuf *out)
{
	struct strbuf s = STRBUF_INIT;

	strbuf_addstr(&s, first);
	template_replace_number(&s, "kafka", 1, n, "");
	template_replace_number(&s, "KAFKA", 1, n, "_");
	template_replace_number(&s, "NODE_ID: ", 1, n, "");
	template_replace_number(&s, "", 29091, 29090 + n, "");
	template_replace_number(&s, "", 29191, 29190 + n, "");
	strbuf_add(out, s.buf, s.len);
	strbuf_release(&s);
}

static char *voters(int nodes)
{
	struct strbuf s = STRBUF_INIT;

	for (int i = 1; i <= nodes; i++)
		strbuf_addf(&s, "%s%d@kafka%d:9093", i > 1 ? "," : "", i, i);
	return strbuf_detach(&s);
}

static void template_replace_settings(struct strbuf *s, int nodes)
{
	char *three = voters(TEMPLATE_LEAST), *all = voters(nodes);

	template_replace(s, three, all);
	template_replace_number(s, "REPLICATION_FACTOR: ", 3, nodes, "");
	template_replace_number(s, "MIN_INSYNC_REPLICAS: ", 2, template_nodes_left(nodes),
				"");
	template_replace_number(s, "MIN_ISR: ", 2, template_nodes_left(nodes), "");
	free(three);
	free(all);
}

int template_compose(const char *text, int nodes, struct strbuf *out, struct err *e)
{
	const char *begin = strstr(text, "\n  kafka1:\n"), *end;
	struct strbuf head = STRBUF_INIT;
	char *first;

	end = begin ? strstr(begin, "\n  kafka2:\n") : NULL;
	if (!begin || !end)
		return err_set(
			e, CODE_COMPOSE_SERVICES,
			"it has no services kafka1 and kafka2, which are the models for more nodes");
	if (nodes == TEMPLATE_LEAST) {
		strbuf_addstr(out, text);
		return 0;
	}
	strbuf_add(&head, text, (size_t)(begin - text));
	template_replace_settings(&head, nodes);
	generalise(&head);
	strbuf_add(out, head.buf, head.len);
	first = xstrndup(begin, (size_t)(end - begin));
	for (int i = 1; i <= nodes; i++)
		service(first, i, out);
	free(first);
	strbuf_release(&head);
	return 0;
}
