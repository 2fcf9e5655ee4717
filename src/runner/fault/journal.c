#include "runner/fault/journal.h"

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "model/run/event.h"
#include "runner/fault/journal_file.h"

#include <ctype.h>
#include <inttypes.h>
#include <pthread.h>

struct journal_entry {
	struct undo_entry undo_entry;
	bool pending;
};

enum { DETAIL_MAX = 4096 };

/* `lock` guards all members. */
struct journal {
	pthread_mutex_t lock;
	struct journal_file file;
	struct journal_entry *entries;
	size_t len;
};

const char *undo_name(enum undo u)
{
	static const char *const names[] = {[UNDO_NONE] = "none",
#define UNDO_NAME(id, name, function, repair) [UNDO_##id] = (name),
					    UNDOS(UNDO_NAME)
#undef UNDO_NAME
	};

	return names[u];
}

void undo_entries_release(struct undo_entries *l)
{
	for (size_t i = 0; i < l->len; i++)
		free(l->item[i].detail);
	free(l->item);
	*l = (struct undo_entries){0};
}

static bool undo_find(const char *name, enum undo *out)
{
	for (int i = UNDO_NONE + 1; i < UNDO_COUNT; i++) {
		if (strcmp(undo_name((enum undo)i), name) != 0)
			continue;
		*out = (enum undo)i;
		return true;
	}
	return false;
}

static void add_file_name(struct strbuf *b, const char *name)
{
	for (const char *p = name; *p; p++)
		strbuf_addch(b, isalnum((unsigned char)*p) || strchr("-_", *p) ||
						(*p == '.' && p != name)
					? *p
					: '_');
}

char *journal_path(const char *engine_id, const char *project, struct err *e)
{
	char *state = path_of_state();
	struct strbuf b = STRBUF_INIT;

	if (!state) {
		err_set(e, CODE_JOURNAL_FILE,
			"no directory for the undo journal: neither XDG_STATE_HOME nor HOME is set");
		return NULL;
	}
	strbuf_addf(&b, "%s/", state);
	free(state);
	add_file_name(&b, engine_id);
	strbuf_addch(&b, '/');
	add_file_name(&b, project);
	strbuf_addstr(&b, ".journal");
	return strbuf_detach(&b);
}

static struct journal_entry *find_entry(struct journal *j, int64_t number)
{
	for (size_t i = 0; i < j->len; i++)
		if (j->entries[i].undo_entry.number == number)
			return &j->entries[i];
	return NULL;
}

/* ---- reading ---- */

/* Returns the next word and moves *rest behind it. "": there is none. */
static const char *next_word(char **rest)
{
	char *word = *rest + strspn(*rest, " ");
	size_t len = strcspn(word, " ");

	*rest = word + len + (word[len] != '\0');
	word[len] = '\0';
	return word;
}

static void read_intent(struct journal *j, int64_t number, char *rest)
{
	struct journal_entry new = {.undo_entry = {.number = number, .in_doubt = true},
				    .pending = true};
	int64_t node;

	if (!undo_find(next_word(&rest), &new.undo_entry.undo) ||
	    !str_to_int(next_word(&rest), &node))
		return;
	/* the container's name, which is only for people who read the file */
	(void)next_word(&rest);
	new.undo_entry.node = (int32_t)node;
	new.undo_entry.detail = journal_unescape(rest);
	*GROW(j->entries, j->len) = new;
}

/* "intent 3 start 2 kc-kafka2-1", "applied 3", "due 3 1798...", "reverted 3", "owner 4711" */
static void journal_parse_line(void *arg, const char *line)
{
	struct journal *j = arg;
	char *copy = xstrdup(line), *rest = copy;
	const char *verb = next_word(&rest);
	struct journal_entry *known;
	int64_t number;

	if (str_to_int(next_word(&rest), &number)) {
		known = find_entry(j, number);
		if (strcmp(verb, "intent") == 0)
			read_intent(j, number, rest);
		else if (known && strcmp(verb, "applied") == 0)
			known->undo_entry.in_doubt = false;
		else if (known && strcmp(verb, "due") == 0)
			(void)str_to_int(next_word(&rest),
					 &known->undo_entry.due_wall_ns);
		else if (known && strcmp(verb, "reverted") == 0)
			known->pending = false;
	}
	free(copy);
}

static void journal_free(struct journal *j)
{
	(void)pthread_mutex_destroy(&j->lock);
	for (size_t i = 0; i < j->len; i++)
		free(j->entries[i].undo_entry.detail);
	free(j->entries);
	free(j);
}

struct journal *journal_open(const char *path, struct err *e)
{
	struct journal *j = xcalloc(1, sizeof(*j));

	(void)pthread_mutex_init(&j->lock,
				 NULL); /* cannot fail with default attributes */
	if (journal_file_open(&j->file, path, journal_parse_line, j, e) < 0) {
		journal_free(j);
		return NULL;
	}
	return j;
}

void journal_close(struct journal *j)
{
	if (!j)
		return;
	journal_file_close(&j->file, journal_pending(j) == 0);
	journal_free(j);
}

int64_t journal_last_write_ns(const struct journal *j)
{
	return j->file.last_write_wall_ns;
}

/* ---- entries ---- */

static bool journal_entry_matches(const struct journal_entry *en, enum undo undo,
				  int32_t node)
{
	return en->pending && (undo == UNDO_NONE || en->undo_entry.undo == undo) &&
	       (node == JOURNAL_ANY_NODE || en->undo_entry.node == node);
}

static struct journal_entry *journal_find_pending(struct journal *j, enum undo undo,
						  int32_t node)
{
	for (size_t i = 0; i < j->len; i++)
		if (journal_entry_matches(&j->entries[i], undo, node))
			return &j->entries[i];
	return NULL;
}

static int64_t journal_next_number(const struct journal *j)
{
	int64_t top = 0;

	for (size_t i = 0; i < j->len; i++)
		if (j->entries[i].undo_entry.number > top)
			top = j->entries[i].undo_entry.number;
	return top + 1;
}

static int64_t add_intent(struct journal *j, enum undo undo, const struct node *node,
			  const char *detail, struct err *e)
{
	int64_t number = journal_next_number(j);
	int32_t id = node ? node->id : NO_NODE;
	struct strbuf escaped = STRBUF_INIT;
	struct timespec now;
	int rc;

	journal_escape(&escaped, detail);
	rc = journal_file_append(
		&j->file, e, "intent %" PRId64 " %s %" PRId32 " %.200s%s%s", number,
		undo_name(undo), id, node && node->container ? node->container : "-",
		escaped.len ? " " : "", strbuf_text(&escaped));
	strbuf_release(&escaped);
	if (rc < 0)
		return -1;
	*GROW(j->entries, j->len) = (struct journal_entry){
		.undo_entry = {number, undo, id, xstrdup(detail), true, 0},
		.pending = true};
	if (undo < UNDO_LASTING && clock_gettime(CLOCK_REALTIME, &now) == 0)
		j->file.last_write_wall_ns = now.tv_sec * NS_PER_S + now.tv_nsec;
	return number;
}

int64_t journal_add_undo(struct journal *j, enum undo undo, const struct node *node,
			 const char *detail, struct err *e)
{
	bool is_once = undo == UNDO_START || undo == UNDO_UNPAUSE;
	struct journal_entry *known = NULL;
	int64_t number;

	if (detail && strlen(detail) > DETAIL_MAX)
		return err_set(
			e, CODE_JOURNAL_ROOM,
			"the entry for the undo journal has %zu bytes, the limit is %d",
			strlen(detail), DETAIL_MAX);
	(void)pthread_mutex_lock(&j->lock);
	if (is_once && node)
		known = journal_find_pending(j, undo, node->id);
	number = known ? known->undo_entry.number
		       : add_intent(j, undo, node, detail ? detail : "", e);
	(void)pthread_mutex_unlock(&j->lock);
	return number;
}

int journal_applied(struct journal *j, int64_t number, struct err *e)
{
	struct journal_entry *known;
	int rc;

	(void)pthread_mutex_lock(&j->lock);
	known = find_entry(j, number);
	if (known)
		known->undo_entry.in_doubt = false;
	rc = journal_file_append(&j->file, e, "applied %" PRId64, number);
	(void)pthread_mutex_unlock(&j->lock);
	return rc;
}

int journal_set_due(struct journal *j, int64_t number, int64_t wall_ns, struct err *e)
{
	struct journal_entry *known;
	int rc;

	(void)pthread_mutex_lock(&j->lock);
	known = find_entry(j, number);
	rc = journal_file_append(&j->file, e, "due %" PRId64 " %" PRId64, number,
				 wall_ns);
	if (rc == 0 && known)
		known->undo_entry.due_wall_ns = wall_ns;
	(void)pthread_mutex_unlock(&j->lock);
	return rc;
}

/* Called with the lock. If the line cannot be written, the entry counts as reverted nevertheless: after a crash, heal()
 * would inspect the node and have nothing to do. */
static void journal_mark_reverted(struct journal *j, struct journal_entry *known)
{
	struct err why = {0};

	if (journal_file_append(&j->file, &why, "reverted %" PRId64,
				known->undo_entry.number) < 0)
		log_warning(
			CODE_JOURNAL_BEHIND, "journal",
			"%s, continuing; the undo journal does not show that the fault was reverted",
			why.msg);
	known->pending = false;
}

void journal_reverted(struct journal *j, enum undo undo, int32_t node)
{
	struct journal_entry *known;

	(void)pthread_mutex_lock(&j->lock);
	while ((known = journal_find_pending(j, undo, node)))
		journal_mark_reverted(j, known);
	(void)pthread_mutex_unlock(&j->lock);
}

void journal_clear(struct journal *j)
{
	journal_reverted(j, UNDO_NONE, JOURNAL_ANY_NODE);
}

void journal_done(struct journal *j, int64_t number)
{
	struct journal_entry *known;

	(void)pthread_mutex_lock(&j->lock);
	known = find_entry(j, number);
	if (known && known->pending)
		journal_mark_reverted(j, known);
	(void)pthread_mutex_unlock(&j->lock);
}

void journal_list(struct journal *j, enum undo undo, int32_t node,
		  struct undo_entries *out)
{
	*out = (struct undo_entries){0};
	(void)pthread_mutex_lock(&j->lock);
	for (size_t i = 0; i < j->len; i++) {
		const struct undo_entry *in = &j->entries[i].undo_entry;

		if (journal_entry_matches(&j->entries[i], undo, node))
			*GROW(out->item, out->len) = (struct undo_entry){
				in->number,          in->undo,     in->node,
				xstrdup(in->detail), in->in_doubt, in->due_wall_ns};
	}
	(void)pthread_mutex_unlock(&j->lock);
}

bool journal_is_pending(struct journal *j, int64_t number)
{
	const struct journal_entry *known;
	bool is;

	(void)pthread_mutex_lock(&j->lock);
	known = find_entry(j, number);
	is = known && known->pending;
	(void)pthread_mutex_unlock(&j->lock);
	return is;
}

bool journal_any_pending(struct journal *j, const int64_t *numbers, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (journal_is_pending(j, numbers[i]))
			return true;
	return false;
}

bool journal_has(struct journal *j, enum undo undo, int32_t node, int64_t except)
{
	bool has = false;

	(void)pthread_mutex_lock(&j->lock);
	for (size_t i = 0; i < j->len && !has; i++)
		has = journal_entry_matches(&j->entries[i], undo, node) &&
		      j->entries[i].undo_entry.number != except;
	(void)pthread_mutex_unlock(&j->lock);
	return has;
}

void journal_nodes(struct journal *j, enum undo undo, struct ids *out)
{
	ids_release(out);
	(void)pthread_mutex_lock(&j->lock);
	for (size_t i = 0; i < j->len; i++)
		if (journal_entry_matches(&j->entries[i], undo, JOURNAL_ANY_NODE) &&
		    j->entries[i].undo_entry.node != NO_NODE)
			ids_add_once(out, j->entries[i].undo_entry.node);
	(void)pthread_mutex_unlock(&j->lock);
}

size_t journal_pending(struct journal *j)
{
	size_t n = 0;

	(void)pthread_mutex_lock(&j->lock);
	for (size_t i = 0; i < j->len; i++)
		n += j->entries[i].pending;
	(void)pthread_mutex_unlock(&j->lock);
	return n;
}
