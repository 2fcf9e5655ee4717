#include "runner/report/folder.h"

#include "base/file.h"
#include "base/str.h"
#include "runner/record/reader.h"
#include "runner/report/series_state.h"

#include <dirent.h>

enum { FOLDER_NAMES_BYTES = 160 };

const char *const folder_kind_names[] = {[FOLDER_SERIES] = "series",
					 [FOLDER_HUNT] = "hunt",
					 [FOLDER_SWEEP] = "sweep",
					 [FOLDER_RUNS] = "runs",
					 [FOLDER_RUN] = "run",
					 [FOLDER_OTHER] = "other",
					 NULL};

const char *folder_kind_words(enum folder_kind kind)
{
	return kind == FOLDER_RUNS ? "folder of runs" : folder_kind_names[kind];
}

static int folder_shorter_first(const struct dirent **a, const struct dirent **b)
{
	size_t x = strlen((*a)->d_name), y = strlen((*b)->d_name);

	if (x != y)
		return x < y ? -1 : 1;
	return strcmp((*a)->d_name, (*b)->d_name);
}

struct text_list folder_list_runs(const char *dir)
{
	struct text_list names = {0};
	struct dirent **entries = NULL;
	int n = scandir(dir, &entries, NULL, folder_shorter_first);

	for (int i = 0; i < n; i++) {
		SCOPED(text_free) char *path = path_join(dir, entries[i]->d_name);

		if (entries[i]->d_name[0] != '.' && run_dir_exists(path))
			text_list_add(&names, entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
	return names;
}

/* One whose state is damaged stays a series, so that opening it names the damage. */
static enum folder_kind folder_stated_kind(const char *dir)
{
	SCOPED(series_state_release) struct series_state state = {};
	bool is_read = series_state_load(&state, dir, &(struct err){0}) == 0;
	enum folder_kind kind = is_read ? state.kind : FOLDER_SERIES;

	return kind;
}

/* Without a state, a series is known by the runs of its first variant: A1, A2. */
static enum folder_kind folder_kind_by_runs(const char *dir)
{
	SCOPED(text_list_release) struct text_list runs = folder_list_runs(dir);
	enum folder_kind kind = runs.len ? FOLDER_RUNS : FOLDER_OTHER;
	int64_t round;

	for (size_t i = 0; i < runs.len; i++)
		if (runs.items[i][0] == 'A' && str_to_int(runs.items[i] + 1, &round) &&
		    round > 0)
			kind = FOLDER_SERIES;
	return kind;
}

enum folder_kind folder_kind_of(const char *dir)
{
	if (run_dir_exists(dir))
		return FOLDER_RUN;
	if (folder_has(dir, FOLDER_HUNT_FILE))
		return FOLDER_HUNT;
	if (folder_has(dir, FOLDER_STATE_FILE))
		return folder_stated_kind(dir);
	return folder_has(dir, FOLDER_SHARD_FILE) ? FOLDER_SERIES
						  : folder_kind_by_runs(dir);
}

static int folder_offer_runs(const char *dir, const char *what,
			     const struct text_list *runs, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf names = STRBUF_INIT;
	SCOPED(text_free) char *first = path_join(dir, runs->items[0]);
	size_t shown = 0;

	for (; shown < runs->len && names.len < FOLDER_NAMES_BYTES; shown++)
		strbuf_addf(&names, "%s%s", shown ? ", " : "", runs->items[shown]);
	if (shown < runs->len)
		strbuf_addf(&names, " and %zu more", runs->len - shown);
	(void)err_set(
		e, CODE_NOT_A_RUN,
		"'%s' is a %s, and this takes a single run: choose from %s, as in '%s'",
		dir, what, strbuf_text(&names), first);
	return -1;
}

int folder_refuse_several(const char *dir, struct err *e)
{
	enum folder_kind kind = folder_kind_of(dir);
	struct text_list runs;

	if (!folder_holds_runs(kind))
		return 0;
	runs = folder_list_runs(dir);
	if (runs.len)
		(void)folder_offer_runs(dir, folder_kind_words(kind), &runs, e);
	else
		(void)err_set(
			e, CODE_NOT_A_RUN,
			"'%s' is a %s that has recorded no run, and this takes a single run: 'kchaos runs' lists others",
			dir, folder_kind_words(kind));
	text_list_release(&runs);
	return -1;
}
