#include "compose/nodes/setup_script.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/old_kafka.h"
#include "compose/nodes/shell_script.h"
#include "compose/service_files.h"

enum { SETUP_SCRIPTS_MAX = 20 };

struct setup_walk {
	const struct service *service;
	struct setup_needs *needs;
	const struct text_list *functions; /* of the script at hand */
	int scripts;
	bool is_in_file, calls_kafka;
};

static bool command_is_portable(struct setup_walk *w, struct text_list words);

static struct text_list words_behind(struct text_list words, size_t n)
{
	return n < words.len ? (struct text_list){words.items + n, words.len - n}
			     : (struct text_list){0};
}

static bool is_scratch_path(const char *path)
{
	return path_below(path, "/dev") || path_below(path, "/tmp");
}

/* A path in "/a" or "option=/a" must not be one of the old image, and "a.txt" is in its working directory. */
static bool word_is_portable(const struct service *s, const char *word)
{
	const char *value = strstr(word, "=/"), *path = value ? value + 1 : word;
	const char *dot = strrchr(word, '.');

	if (*path != '/')
		return s->spec.working_dir || strpbrk(word, "$ ") || !dot ||
		       !word_list_has("conf config csv json list properties txt yaml yml",
				      dot + 1);
	return is_scratch_path(path) || service_mounts(s, path);
}

/* In Apache's image, sh is that of BusyBox, and the user may write to few places. */
static bool script_is_portable(struct setup_walk *w, const char *text, bool is_bash)
{
	const struct text_list *outer = w->functions;
	struct shell_script script;
	bool is;

	if (++w->scripts > SETUP_SCRIPTS_MAX)
		return false;
	shell_script_read(text, &script);
	w->functions = &script.functions;
	is = !script.is_unclear && (is_bash || !script.needs_bash);
	for (size_t i = 0; is && i < script.files.len; i++)
		is = is_scratch_path(script.files.items[i]) ||
		     service_has_file(w->service, script.files.items[i]);
	for (size_t i = 0; is && i < script.n_commands; i++)
		is = command_is_portable(w, script.commands[i]);
	w->functions = outer;
	shell_script_release(&script);
	return is;
}

/* `shell` NULL: its first line names it. */
static bool script_file_is_portable(struct setup_walk *w, const char *word,
				    const char *shell)
{
	const char *dir = w->service->spec.working_dir;
	char *path = path_join(dir ? dir : "", str_starts(word, "./") ? word + 2 : word),
	     *first;
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0};
	bool was_in_file = w->is_in_file;
	bool is = service_file_read(w->service, path, &text, &ignored) == 0;

	first = xstrndup(strbuf_text(&text), strcspn(strbuf_text(&text), "\n"));
	is &= shell || str_starts(first, "#!/bin/sh") ||
	      str_starts(first, "#!/bin/bash") ||
	      str_starts(first, "#!/usr/bin/env bash");
	w->is_in_file = true;
	is = is && script_is_portable(w, strbuf_text(&text),
				      strstr(shell ? shell : first, "bash") != NULL);
	w->is_in_file = was_in_file;
	strbuf_release(&text);
	FREE_TEXTS(path, first);
	return is;
}

/* sh [OPTIONS] FILE, or sh -c TEXT */
static bool shell_call_is_portable(struct setup_walk *w, struct text_list words)
{
	bool has_text = false;
	size_t i = 1;

	for (; i < words.len &&
	       (*words.items[i] == '-' || strcmp(words.items[i], "pipefail") == 0);
	     i++)
		has_text |= strchr(words.items[i], 'c') != NULL;
	if (i == words.len)
		return false;
	return has_text ? script_is_portable(w, words.items[i],
					     str_ends(words.items[0], "bash"))
			: script_file_is_portable(w, words.items[i], words.items[0]);
}

/* Only in the service's own command can --zookeeper be changed for a tool that is called where the image has it. */
static bool tool_call_is_portable(struct setup_walk *w, struct text_list words)
{
	const char *word = words.items[0];
	char *dir = path_dir(word), *path = path_join("/usr/local/bin", word);
	bool is_relative = word_list_has("bin ./bin", dir) &&
			   !w->service->spec.working_dir;
	bool is = !tool_needs_zookeeper(&words);

	if (is_relative ||
	    word_list_has("/opt/kafka/bin $KAFKA_HOME/bin ${KAFKA_HOME}/bin", dir))
		is &= str_ends(word, ".sh") &&
		      !(w->is_in_file && words_mention(&words, "--zookeeper"));
	else if (!strchr(word, '$') && (*word == '/' || !strchr(word, '/')) &&
		 !service_mounts(w->service, path))
		text_list_add_once(&w->needs->tools, path);
	else
		is = false;
	w->needs->starts_in_kafka |= is_relative;
	w->calls_kafka |= strcmp(word, "nc") != 0;
	FREE_TEXTS(dir, path);
	return is;
}

static bool program_is_portable(struct setup_walk *w, struct text_list words)
{
	static const char everywhere[] =
		": [ [[ awk basename break continue cut date declare dirname echo exit export "
		"expr false for head hostname local ls printf read return sed seq set shift sleep "
		"sort tail test tr true uniq unset wait wc";
	const char *program = words.items[0],
		   *first = words.len > 1 ? words.items[1] : "";

	if (kafka_tool_of(program) && !service_has_file(w->service, program))
		return tool_call_is_portable(w, words);
	if (word_list_has("cub ub", path_last(program)))
		return word_list_has("kafka-ready zk-ready", first) &&
		       tool_call_is_portable(w, words);
	if (strcmp(program, "nc") == 0) /* a removed ZooKeeper answers nothing */
		return (words_mention(&words, "-z") || words_mention(&words, "-vz")) &&
		       tool_call_is_portable(w, words);
	if (strcmp(program, "grep") == 0)
		return *first != '-' || !strchr(first, 'P');
	if (strcmp(program, "cat") == 0)
		return strchr("/$", *first) || w->service->spec.working_dir;
	if (strcmp(program, "touch") == 0)
		return is_scratch_path(first);
	return word_list_has(everywhere, program) ||
	       (w->functions && text_list_has(w->functions, program)) ||
	       script_file_is_portable(w, program, NULL);
}

static bool command_is_portable(struct setup_walk *w, struct text_list words)
{
	static const char keywords[] =
		"! { } do done elif else exec fi if then until while";

	while (words.len && (word_list_has(keywords, words.items[0]) ||
			     shell_assignment(words.items[0]))) {
		if (!word_is_portable(w->service, words.items[0]))
			return false;
		words = words_behind(words, 1);
	}
	if (words.len && strcmp(words.items[0], "timeout") == 0)
		words = words_behind(words, 2);
	if (words.len == 0)
		return true;
	if (word_list_has("sh bash /bin/sh /bin/bash", words.items[0]))
		return shell_call_is_portable(w, words);
	for (size_t i = 1; i < words.len; i++)
		if (!word_is_portable(w->service, words.items[i]))
			return false;
	return program_is_portable(w, words);
}

bool setup_is_portable(const struct service *s, struct setup_needs *out)
{
	const struct text_list *health = &s->spec.health.test;
	struct setup_walk w = {.service = s, .needs = out};
	struct text_list words = {0};
	bool is = !s->has_build && !s->spec.read_only &&
		  (!s->spec.working_dir || word_is_portable(s, s->spec.working_dir));

	for (size_t i = 0; i < s->n_env; i++)
		is &= word_is_portable(s, s->env[i].value);
	text_list_copy(&words, &s->spec.entrypoint);
	text_list_copy(&words, &s->spec.cmd);
	is = is && command_is_portable(&w, words) && w.calls_kafka;
	text_list_release(&words);
	if (is && health->len > 1 && strcmp(health->items[0], "CMD-SHELL") == 0)
		return script_is_portable(&w, health->items[1], false);
	return is && command_is_portable(&w, words_behind(*health, 1));
}
