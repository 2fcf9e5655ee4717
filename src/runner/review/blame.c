/* blame.c - the line of the Compose file that the error of a node is about. */
#include "base/str.h"
#include "runner/review/reviewer.h"

/* Shorter words, such as "PLAINTEXT", are in errors by chance. */
constexpr size_t TELLING_WORD_LENGTH = 10;

/* The length of the longest word of a value that the error quotes; 0: it quotes none. */
static size_t error_quotes_value(const char *error, const char *value)
{
	static const char separators[] = " \t\n,:=+@\"'";
	size_t longest = 0;

	while (*(value += strspn(value, separators))) {
		size_t len = strcspn(value, separators);
		SCOPED(text_free) char *word = xstrndup(value, len);

		if (len > longest &&
		    (len >= TELLING_WORD_LENGTH || str_starts(word, "-Xm")) &&
		    strstr(error, word))
			longest = len;
		value += len;
	}
	return longest;
}

static const struct ynode *service_find_quoted_variable(const struct service *s,
							const char *error)
{
	const char *log = strstr(error, "its log ");
	const struct ynode *at = nullptr;
	size_t longest = 0;

	for (size_t i = 0; log && i < s->n_env; i++) {
		size_t len = error_quotes_value(log, s->env[i].value);

		if (len > longest) {
			longest = len;
			at = s->env[i].at;
		}
	}
	return at;
}

/* Docker and the kernel do not use the words of the file. */
static const struct ynode *service_find_refused_key(const struct service *s,
						    const char *error)
{
	static const char *const rows[][2] = {
		{"rlimit", "ulimits"},
		{"sysctl", "sysctls"},
		{"out of memory", "mem_limit"},
		{"out of memory", "deploy"},
		{"Read-only file system", "read_only"},
		{"AccessDeniedException", "user"},
		{"AccessDeniedException", "volumes"},
		{"ermission denied", "user"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (strstr(error, rows[i][0]) && ynode_key(s->map, rows[i][1]))
			return ynode_key(s->map, rows[i][1]);
	return nullptr;
}

struct file_line review_blame(const struct review *review, const struct compose *c,
			      const char *error)
{
	const struct setting_line *named = review_line_in(review, error);

	if (!named)
		return (struct file_line){};

	const struct service *s = compose_service(c, named->node);
	const struct ynode *at = nullptr;

	if (s && !named->key)
		at = service_find_refused_key(s, error);
	if (s && !named->key && !at)
		at = service_find_quoted_variable(s, error);
	if (at)
		return file_line_of(at);
	return (struct file_line){xstrdup_or_null(named->at.file), named->at.line};
}
