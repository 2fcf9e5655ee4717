#include "compose/words.h"

#include <ctype.h>

#include "base/strbuf.h"

/* One word of a command line; *p is left behind it. false: a quote is open. */
static bool shell_word_read(const char **p, struct strbuf *word)
{
	char quote = 0;
	const char *c = *p;

	for (; *c && (quote || !isspace((unsigned char)*c)); c++) {
		if (quote && *c == quote)
			quote = 0;
		else if (!quote && (*c == '\'' || *c == '"'))
			quote = *c;
		else if (*c == '\\' && quote != '\'' && c[1])
			strbuf_addch(word, *++c);
		else
			strbuf_addch(word, *c);
	}
	*p = c;
	return !quote;
}

bool value_words(const char *text, struct text_list *out)
{
	struct strbuf word = STRBUF_INIT;
	bool ok = true;

	while (ok) {
		while (isspace((unsigned char)*text))
			text++;
		if (!*text)
			break;
		strbuf_clear(&word);
		ok = shell_word_read(&text, &word);
		if (ok)
			text_list_add(out, strbuf_text(&word));
	}
	strbuf_release(&word);
	return ok;
}

/* A command line while it is split, as Compose's own splitter does it. */
struct splitter {
	struct text_list *out;
	struct strbuf word;
	bool has_word;
	bool has_quotes;                               /* or backslashes, in this word */
	bool in_single, in_double, in_back, in_dollar; /* '..' ".." `..` $(..) */
	const char *rest; /* what is left out; NULL: nothing */
};

static bool is_quoted(const struct splitter *w)
{
	return w->in_single || w->in_double || w->in_back || w->in_dollar;
}

static void end_word(struct splitter *w)
{
	if (w->has_word)
		text_list_add(w->out, strbuf_text(&w->word));
	strbuf_clear(&w->word);
	w->has_word = w->has_quotes = false;
}

static void add_to_word(struct splitter *w, char c)
{
	strbuf_addch(&w->word, c);
	w->has_word = true;
}

/* c follows a backslash, which stays for the shell that may run a `..` or $(..). */
static void command_line_add_escaped(struct splitter *w, char c)
{
	w->has_quotes = true;
	if (w->in_back || w->in_dollar)
		add_to_word(w, '\\');
	else if (c == 'n')
		c = '\n';
	else if (c == 't')
		c = '\t';
	add_to_word(w, c);
}

/* Is c a quote that opens or closes here? */
static bool command_line_toggle_quote(struct splitter *w, char c)
{
	bool *open = c == '"' ? &w->in_double : &w->in_single;

	if ((c != '"' && c != '\'') || w->in_dollar || w->in_back ||
	    (c == '"' ? w->in_single : w->in_double))
		return false;
	w->has_word |= *open; /* '' is a word */
	w->has_quotes = true;
	*open = !*open;
	return true;
}

/* Nothing is run: backquotes and $(...) only keep what is in them together. */
static bool command_line_track_subshell(struct splitter *w, char c)
{
	const struct strbuf *word = &w->word;

	if (w->in_single || w->in_double)
		return true;
	if (c == '`' && !w->in_dollar)
		w->in_back = !w->in_back;
	if (c == ')' && !w->in_back)
		w->in_dollar = !w->in_dollar;
	if (c != '(' || w->in_back)
		return true;
	if (w->in_dollar || word->len == 0 || word->buf[word->len - 1] != '$')
		return false;
	w->in_dollar = true;
	return true;
}

/* At a ; & | < or > of the shell, where Compose ends: "2>" takes its number along. */
static void command_line_cut(struct splitter *w, const char *p)
{
	const char *word = strbuf_text(&w->word);

	w->rest = p;
	if (strchr("<>", *p) && !w->has_quotes && !word[strspn(word, "0123456789")])
		w->has_word = false;
}

static bool command_line_split(struct splitter *w, const char *p)
{
	for (; *p && !w->rest; p++) {
		if (*p == '\\' && !w->in_single) {
			if (!*++p)
				return false;
			command_line_add_escaped(w, *p);
		} else if (strchr(" \t\r\n", *p) && !is_quoted(w)) {
			end_word(w);
		} else if (strchr(";&|<>", *p) && !is_quoted(w)) {
			command_line_cut(w, p);
		} else if (!command_line_toggle_quote(w, *p)) {
			if (!command_line_track_subshell(w, *p))
				return false;
			add_to_word(w, *p);
		}
	}
	end_word(w);
	return !is_quoted(w);
}

bool value_command_line(const char *text, struct text_list *out, const char **out_rest)
{
	struct splitter w = {.out = out};
	bool ok = command_line_split(&w, text);

	strbuf_release(&w.word);
	*out_rest = w.rest;
	return ok;
}
