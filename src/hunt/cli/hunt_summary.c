#include "hunt/cli/hunt_summary.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "runner/record/json_layout.h"
#include "runner/report/folder.h"

enum { HUNT_FILE_BYTES = 1 << 22, HUNT_COUNT_MOST = 1 << 30 };

static const struct json_member tried_fault_rows[] = {
	MEMBER(TEXT, struct tried_fault, target),
	MEMBER(TEXT, struct tried_fault, fault),
	MEMBER(BOOL, struct tried_fault, has_length),
	MEMBER(INT64, struct tried_fault, times),
	MEMBER(INT64, struct tried_fault, shortest_ns),
	MEMBER(INT64, struct tried_fault, longest_ns),
	MEMBER_END};
static const struct json_layout tried_fault_layout = {sizeof(struct tried_fault),
						      tried_fault_rows};

static const struct json_member hunt_summary_rows[] = {
	MEMBER(TEXT, struct hunt_summary, scenario),
	MEMBER(UINT64, struct hunt_summary, seed),
	MEMBER(INT32, struct hunt_summary, shard),
	MEMBER(INT32, struct hunt_summary, shards),
	MEMBER(TEXT, struct hunt_summary, found),
	MEMBER(BOOL, struct hunt_summary, is_conclusive),
	MEMBER_OPTIONAL(BOOL, struct hunt_summary, is_unfinished),
	MEMBER(INT64, struct hunt_summary, episodes),
	MEMBER(INT64, struct hunt_summary, overlapping),
	MEMBER(INT64, struct hunt_summary, left_out),
	MEMBER(INT64, struct hunt_summary, undecided),
	LIST_OF("faults", struct hunt_summary, faults, n_faults, &tried_fault_layout),
	MEMBER_END};
static const struct json_layout hunt_summary_layout = {sizeof(struct hunt_summary),
						       hunt_summary_rows};

static void hunt_summary_add_fault(struct hunt_summary *s, const struct tried_fault *more)
{
	struct tried_fault *f = NULL;

	for (size_t i = 0; i < s->n_faults; i++)
		if (strcmp(s->faults[i].target, more->target) == 0 &&
		    strcmp(s->faults[i].fault, more->fault) == 0)
			f = &s->faults[i];
	if (!f) {
		f = GROW(s->faults, s->n_faults);
		*f = (struct tried_fault){.target = xstrdup(more->target),
					  .fault = xstrdup(more->fault),
					  .has_length = more->has_length};
	}
	if (!more->times)
		return;
	f->shortest_ns = f->times ? ns_min(f->shortest_ns, more->shortest_ns)
				  : more->shortest_ns;
	f->longest_ns = ns_max(f->longest_ns, more->longest_ns);
	f->times += more->times;
}

void hunt_summary_cover(struct hunt_summary *s, const struct hunt_space *space,
			const struct hunt_coverage *c)
{
	for (size_t i = 0; i < space->len; i++)
		*GROW(s->faults, s->n_faults) = (struct tried_fault){
			xstrdup(space->aims[i].target), xstrdup(space->aims[i].what),
			space->aims[i].keys != NULL,    (int64_t)c->aims[i].times,
			c->aims[i].shortest_ns,         c->aims[i].longest_ns};
	s->episodes = (int64_t)c->episodes;
	s->overlapping = (int64_t)c->overlapping;
	s->left_out = (int64_t)c->left_out;
	s->undecided = (int64_t)c->undecided;
}

void hunt_summary_add(struct hunt_summary *to, const struct hunt_summary *part)
{
	for (size_t i = 0; i < part->n_faults; i++)
		hunt_summary_add_fault(to, &part->faults[i]);
	to->episodes += part->episodes;
	to->overlapping += part->overlapping;
	to->left_out += part->left_out;
	to->undecided += part->undecided;
}

void hunt_summary_release(struct hunt_summary *s)
{
	for (size_t i = 0; i < s->n_faults; i++) {
		free(s->faults[i].target);
		free(s->faults[i].fault);
	}
	free(s->faults);
	free(s->scenario);
	free(s->found);
	*s = (struct hunt_summary){0};
}

int hunt_summary_save(const struct hunt_summary *s, const char *dir, struct err *e)
{
	char *path = path_join(dir, FOLDER_HUNT_FILE),
	     *text = json_layout_text(&hunt_summary_layout, s, 2);
	int rc = file_write_atomic(path, text, strlen(text), e);

	free(text);
	free(path);
	return rc;
}

static bool is_hunt_count(int64_t n)
{
	return n >= 0 && n <= HUNT_COUNT_MOST;
}

static bool hunt_summary_is_whole(const struct hunt_summary *s)
{
	bool is = s->scenario && s->n_faults <= AIMS_MAX && s->shard >= 0 &&
		  s->shard <= s->shards && s->shards <= SHARDS_MAX &&
		  is_hunt_count(s->episodes) && is_hunt_count(s->overlapping) &&
		  is_hunt_count(s->left_out) && is_hunt_count(s->undecided);

	for (size_t i = 0; is && i < s->n_faults; i++)
		is = s->faults[i].target && s->faults[i].fault &&
		     is_hunt_count(s->faults[i].times);
	return is;
}

int hunt_summary_load(struct hunt_summary *out, const char *dir, struct err *e)
{
	char *path = path_join(dir, FOLDER_HUNT_FILE);
	struct strbuf text = STRBUF_INIT;
	int rc = file_read(path, HUNT_FILE_BYTES, &text, e);
	json_t *root = json_loadb(strbuf_text(&text), text.len, 0, NULL);

	*out = (struct hunt_summary){0};
	if (rc == 0 &&
	    (!root ||
	     json_layout_read(&hunt_summary_layout, root, out, &(struct err){0}) < 0 ||
	     !hunt_summary_is_whole(out)))
		rc = err_set(
			e, CODE_RUN_DAMAGED,
			"'%s' is not as `kchaos hunt` wrote it: copy the folder again, or read its hunt.md",
			path);
	json_decref(root);
	strbuf_release(&text);
	free(path);
	return rc;
}
