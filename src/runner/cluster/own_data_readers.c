/*
 * own_data_readers.c - refuses a run whose verdict would rest on an original that no service writes to any more: a
 * command of this machine looks for results in a folder that the run copies.
 */
#include "runner/cluster/own_data.h"

#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/word_list.h"
#include "compose/service_files.h"
#include "runner/cluster/storage.h"

enum { WORDS_MAX = 10000 };

/* Programs and their settings are no results. */
static bool word_may_name_results(const char *word)
{
	static const char sources[] =
		"sh py js mjs ts go java rb pl php sql jq awk jar yaml yml ini cfg conf toml env properties pem crt";
	const char *dot = strrchr(path_last(word), '.');

	return dot ? dot[1] && !word_list_has(sources, dot + 1)
		   : strchr(word, '/') != NULL;
}

/* In the whole project, any word with a dot would be a file that might come. */
static bool data_place_has_results(const struct data_place *p, const char *path,
				   const char *here)
{
	const char *inside = path_below(path, p->place);

	for (size_t i = 0; inside && i < p->hidden.len; i++)
		if (path_below(inside, p->hidden.items[i]))
			return false;
	if (!inside || !p->volume || (path_is_file(path) && access(path, X_OK) == 0))
		return false;
	return !path_below(here, p->place) || path_is_file(path);
}

static int own_data_check_word(const struct own_data *d, const char *word,
			       const char *here, struct err *e)
{
	char *written = path_join(here, word), *path = place_of_path(written);
	int rc = 0;

	for (const struct data_place *p = d->places; rc == 0 && p < d->places + d->len;
	     p++)
		if (data_place_has_results(p, path, here))
			rc = err_set(
				e, CODE_DATA_NOT_COPIED,
				"a command that judges the run reads %.150s, but service '%s' writes to a copy of %s: "
				"run the command in that service, or add '--in-place %s'",
				word, p->service->name, p->shown,
				path_below(here, p->place) ? word : p->shown);
	FREE_TEXTS(written, path);
	return rc;
}

int own_data_check_readers(const struct own_data *d, const char *commands, struct err *e)
{
	static const char separators[] = " \t\r\n;&|<>()'\"=,*";
	char *words = xstrdup(commands ? commands : ""), *here = realpath(".", NULL);
	char *rest = NULL;
	int rc = 0, left = WORDS_MAX;

	for (const char *word = strtok_r(words, separators, &rest);
	     rc == 0 && here && word && left-- > 0;
	     word = strtok_r(NULL, separators, &rest))
		if (word_may_name_results(word))
			rc = own_data_check_word(d, word, here, e);
	FREE_TEXTS(words, here);
	return rc;
}
