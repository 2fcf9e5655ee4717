#include "model/run/line_weight.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "base/utf8.h"
#include "model/kafka/log_format.h"

#include <ctype.h>

enum { KIND_WORDS = 3, KIND_WORD_BYTES = 60 };

static size_t output_word_length(const char *p)
{
	size_t n = 0;

	while (isalnum((unsigned char)p[n]) || p[n] == '_' || (unsigned char)p[n] >= 0x80)
		n++;
	return n;
}

static bool output_word_names_error(const char *word)
{
	return isupper((unsigned char)*word) &&
	       (str_ends(word + 1, "Error") || str_ends(word + 1, "Exception") ||
		strcmp(word, "NoBrokersAvailable") == 0);
}

static bool output_word_complains(const char *word)
{
	static const char *const stems[] = {"error", "fail",    "exception",
					    "timed", "timeout", "refused",
					    "warn",  "шибк",    "ШИБК"};

	for (size_t i = 0; i < ARRAY_LEN(stems); i++)
		if (str_mentions(word, stems[i]))
			return true;
	return false;
}

/* confluent-kafka has one class for all errors: "KafkaError{code=_MSG_TIMED_OUT,...}". Caller frees. */
static char *output_error_name(const char *word, const char *rest)
{
	const char *code = strstr(rest, "{code=");
	size_t len = code ? output_word_length(code + strlen("{code=")) : 0;

	return len && len <= KIND_WORD_BYTES ? xstrndup(code + strlen("{code="), len)
					     : xstrdup(word);
}

/* What stands in braces is a record, which may well have the status "failed". */
static const char *output_take_word(const char *p, size_t *depth, char *word)
{
	size_t len = output_word_length(p);

	*depth += *p == '{';
	*depth -= *p == '}' && *depth;
	if (!*depth && len <= KIND_WORD_BYTES)
		memcpy(word, p, len);
	return p + (len ? len : 1);
}

static char *line_classify_words(const char *plain, enum line_weight *out_weight)
{
	enum line_weight weight = isblank((unsigned char)*plain) ? LINE_DETAIL
								 : LINE_PLAIN;
	char *name = NULL;
	struct strbuf kind = STRBUF_INIT;
	size_t depth = 0, words = 0;
	char complaint[KIND_WORD_BYTES + 1] = "";

	for (const char *p = plain; *p && !name;) {
		char word[KIND_WORD_BYTES + 1] = "";

		p = output_take_word(p, &depth, word);
		if (!*word || strpbrk(word, "0123456789"))
			continue;
		if (words++ < KIND_WORDS)
			strbuf_addf(&kind, "%s ", word);
		if (weight != LINE_DETAIL && output_word_names_error(word))
			name = output_error_name(word, p);
		else if (weight == LINE_PLAIN && output_word_complains(word))
			weight = LINE_COMPLAINT;
		if (weight == LINE_COMPLAINT && !*complaint && words <= 2 &&
		    !str_mentions(word, "warn") && *plain != '%')
			memcpy(complaint, word, sizeof(word));
	}
	if (!name && *complaint && output_word_complains(complaint))
		name = xstrdup(complaint);
	*out_weight = name ? LINE_ERROR : weight;
	if (!name)
		name = xstrdup(strbuf_text(&kind));
	strbuf_release(&kind);
	return name;
}

/* A logger writes JSON, too. Its errors are known by their message. */
char *line_classify(const char *plain, enum line_weight *out_weight)
{
	static const char *const keys[] = {"message", "msg", NULL};
	char *message = *plain == '{' && log_line_level(plain) == LINE_IS_ERROR
				? log_line_field(plain, keys)
				: NULL;
	char *name = line_classify_words(message ? message : plain, out_weight);

	if (message && *out_weight < LINE_COMPLAINT)
		*out_weight = LINE_COMPLAINT;
	free(message);
	return name;
}
