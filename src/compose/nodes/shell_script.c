#include "compose/nodes/shell_script.h"

#include <ctype.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"

enum { SHELL_DEPTH_MAX = 16 };

struct shell_lexer {
	const char *at;
	struct shell_script *out;
	int depth;
};

static void lex_commands(struct shell_lexer *l, char end);

static void lex_skip_past(struct shell_lexer *l, const char *end)
{
	const char *found = strstr(l->at, end);

	l->out->is_unclear |= !found;
	l->at = found ? found + strlen(end) : l->at + strlen(l->at);
}

/* false: none begins here. */
static bool lex_substitution(struct shell_lexer *l)
{
	if (str_starts(l->at, "$((")) {
		lex_skip_past(l, "))");
	} else if (str_starts(l->at, "$(")) {
		l->at += 2;
		lex_commands(l, ')');
	} else if (*l->at == '`') {
		l->at++;
		lex_commands(l, '`');
	} else {
		return false;
	}
	return true;
}

/* Caller frees. */
static char *lex_word(struct shell_lexer *l, char end)
{
	struct strbuf word = STRBUF_INIT;
	char quote = 0;

	while (*l->at &&
	       (quote || (*l->at != end && !strchr(" \t\r\n;&|()<>", *l->at)))) {
		if (*l->at == quote) {
			quote = 0;
			l->at++;
		} else if (!quote && strchr("'\"", *l->at)) {
			quote = *l->at++;
		} else if (quote != '\'' && *l->at == '\\' && l->at[1]) {
			strbuf_add(&word, l->at + 1, l->at[1] != '\n');
			l->at += 2;
		} else if (quote != '\'' && lex_substitution(l)) {
			strbuf_addch(&word, '$');
		} else {
			strbuf_addch(&word, *l->at++);
		}
	}
	l->out->is_unclear |= quote != 0;
	return strbuf_detach(&word);
}

static void lex_redirection(struct shell_lexer *l, char end)
{
	bool is_text = str_starts(l->at, "<<<");
	char *target;

	l->out->is_unclear |= !is_text && str_starts(l->at, "<<");
	l->at += strspn(l->at, "<>&");
	l->at += strspn(l->at, " \t");
	target = lex_word(l, end);
	if (!is_text && target[strspn(target, "0123456789-")])
		text_list_add(&l->out->files, target);
	free(target);
}

/* A word of the command at hand, or the name of a function. */
static void lex_command_word(struct shell_lexer *l, char end, struct text_list *words)
{
	char *word = lex_word(l, end);
	bool is_descriptor = *l->at == '>' && isdigit((unsigned char)*word) && !word[1];

	if (str_ends(word, "=") && *l->at == '(') {
		lex_skip_past(l, ")");
	} else if (str_starts(l->at + strspn(l->at, " "), "()")) {
		text_list_add(&l->out->functions, word);
		text_list_release(words);
	} else if (!is_descriptor) {
		text_list_add(words, word);
	}
	free(word);
}

static void lex_end_command(struct shell_lexer *l, struct text_list *words)
{
	if (words->len)
		*GROW(l->out->commands, l->out->n_commands) = *words;
	*words = (struct text_list){0};
}

static void lex_commands(struct shell_lexer *l, char end)
{
	struct text_list words = {0};

	if (++l->depth > SHELL_DEPTH_MAX)
		l->at += strlen(l->at);
	while (*l->at && *l->at != end) {
		if (strchr(" \t\r", *l->at)) {
			l->at++;
		} else if (str_starts(l->at, "\\\n")) {
			l->at += 2;
		} else if (*l->at == '#') {
			l->at += strcspn(l->at, "\n");
		} else if (str_starts(l->at, "((")) {
			l->out->needs_bash = true;
			lex_skip_past(l, "))");
		} else if (strchr("<>", *l->at) || str_starts(l->at, "&>")) {
			lex_redirection(l, end);
		} else if (strchr("\n;&|()", *l->at)) {
			lex_end_command(l, &words);
			l->at++;
		} else {
			lex_command_word(l, end, &words);
		}
	}
	lex_end_command(l, &words);
	l->out->is_unclear |= *l->at != end;
	l->at += *l->at != '\0';
	l->depth--;
}

void shell_script_read(const char *text, struct shell_script *out)
{
	static const char *const of_bash[] = {
		"=(",   "[@]",  "[[",  "<<<", "<(",  "/dev/tcp/", "declare ",
		"{0..", "{1..", "${!", "^^}", ",,}", "SECONDS"};
	struct shell_lexer l = {.at = text, .out = out};

	*out = (struct shell_script){0};
	for (size_t i = 0; i < ARRAY_LEN(of_bash); i++)
		out->needs_bash |= strstr(text, of_bash[i]) != NULL;
	lex_commands(&l, '\0');
}

void shell_script_release(struct shell_script *s)
{
	for (size_t i = 0; i < s->n_commands; i++)
		text_list_release(&s->commands[i]);
	free(s->commands);
	text_list_release(&s->functions);
	text_list_release(&s->files);
}

size_t shell_assignment(const char *word)
{
	size_t n = 0;

	while (isalnum((unsigned char)word[n]) || word[n] == '_')
		n++;
	return word[n] == '=' ? n : 0;
}
