#include "runner/report/picture/cluster_picture.h"

#include "base/mem.h"
#include "runner/report/picture/picture_svg.h"

bool cluster_picture_is_known(const struct findings *f)
{
	return f->run->header.topology.len && f->end_ns > f->begin_ns &&
	       (f->observed || f->run->n_snapshots);
}

struct picture_moment cluster_picture_at_phase(const struct findings *f, size_t phase)
{
	struct picture_moment m = {f->end_ns, NEVER};

	if (phase < f->run->header.plan.n_phases)
		m.at_ns = f->phases[phase].begin_ns;
	for (size_t i = 0; i < phase; i++)
		if (f->phases[i].begun)
			m.before_ns = f->phases[i].begin_ns;
	return m;
}

static void picture_draw_moments(const struct findings *f,
				 const struct picture_moment *moments, size_t n,
				 struct drawing first)
{
	int64_t *times = xcalloc(2 * n + 1, sizeof(*times));
	struct picture_layout layout;
	struct picture_cast cast;
	struct scene *scenes;

	for (size_t i = 0; i < n; i++) {
		times[2 * i] = moments[i].at_ns;
		times[2 * i + 1] = moments[i].before_ns == NEVER ? moments[i].at_ns
								 : moments[i].before_ns;
	}
	cast_of_run(&cast, f);
	layout = picture_lay_out(&cast, first.lang);
	scenes = scenes_of_run(&cast, f, times, 2 * n);
	for (size_t i = 0; i < n; i++) {
		struct drawing d = first;
		struct message_pool pool;

		d.cast = &cast;
		d.layout = &layout;
		d.now = &scenes[2 * i];
		d.before = &scenes[2 * i + 1];
		d.out += i;
		message_pool_begin(&pool);
		picture_draw(&d);
		message_pool_end(&pool);
	}
	scenes_free(scenes, 2 * n);
	free(layout.nodes);
	cast_release(&cast);
	free(times);
}

void cluster_picture_svg(const struct findings *f, struct picture_moment m,
			 enum lang lang, struct strbuf *out)
{
	picture_draw_moments(
		f, &m, 1, (struct drawing){.lang = lang, .has_style = true, .out = out});
}

void cluster_picture_series(const struct findings *f,
			    const struct picture_moment *moments, size_t n,
			    enum lang lang, struct strbuf *out)
{
	picture_draw_moments(f, moments, n, (struct drawing){.lang = lang, .out = out});
}

void cluster_picture_of_description(const struct description *d, enum lang lang,
				    struct strbuf *out)
{
	struct picture_layout layout;
	struct picture_cast cast;
	struct scene *scene;

	cast_of_description(&cast, d);
	layout = picture_lay_out(&cast, lang);
	scene = scene_of_description(&cast, d);
	picture_draw(&(struct drawing){.cast = &cast,
				       .layout = &layout,
				       .now = scene,
				       .before = scene,
				       .lang = lang,
				       .has_style = true,
				       .out = out});
	scenes_free(scene, 1);
	free(layout.nodes);
	cast_release(&cast);
}

struct message cluster_picture_summary(const struct findings *f, struct picture_moment m)
{
	struct picture_cast cast;
	struct message summary;
	struct scene *scene;

	cast_of_run(&cast, f);
	scene = scenes_of_run(&cast, f, &m.at_ns, 1);
	summary = scene_summary(&cast, scene);
	scenes_free(scene, 1);
	cast_release(&cast);
	return summary;
}

/* ---- the moments of a run ---- */

/* The picture may change then. */
struct picture_cue {
	int64_t at_ns;
	/* until the next one; CUE_IS_KEPT at the start or end of a phase */
	int64_t lasts_ns;
};
#define CUE_IS_KEPT INT64_MAX

struct picture_cues {
	struct picture_cue *at;
	size_t len;
};

static void cues_add(struct picture_cues *all, const struct findings *f, int64_t at_ns,
		     int64_t lasts_ns)
{
	if (at_ns >= f->begin_ns && at_ns <= f->end_ns)
		*GROW(all->at, all->len) = (struct picture_cue){at_ns, lasts_ns};
}

static void cues_add_witnesses(struct picture_cues *all, const struct findings *f,
			       const struct witnesses *w)
{
	for (size_t i = 0; i < w->len; i++)
		for (size_t k = 0; k < w->at[i].row.len; k++)
			cues_add(all, f, w->at[i].row.bars[k].from_ns, 0);
}

/* A broker's new partitions may count only with its next metadata offset. */
static void cues_add_events(struct picture_cues *all, const struct findings *f)
{
	struct ids changed = {0};

	for (struct event_cursor c = {.run = f->run}; event_cursor_next_instant(&c);)
		for (const struct event *ev = c.instant.at;
		     ev < c.instant.at + c.instant.len; ev++) {
			bool follows = ev->kind == EVENT_METADATA &&
				       ids_has(&changed, ev->node);

			if (follows || ev->kind == EVENT_PARTITION ||
			    ev->kind == EVENT_REACH)
				cues_add(all, f, ev->at_ns, 0);
			if (follows)
				ids_remove(&changed, ev->node);
			else if (ev->kind == EVENT_PARTITION)
				ids_add_once(&changed, ev->node);
		}
	ids_release(&changed);
}

static struct picture_cues cues_of_run(const struct picture_cast *c,
				       const struct findings *f)
{
	struct picture_cues all = {0};

	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (f->phases[i].begun) {
			cues_add(&all, f, f->phases[i].begin_ns, CUE_IS_KEPT);
			cues_add(&all, f, f->phases[i].end_ns, CUE_IS_KEPT);
		}
	cues_add_events(&all, f);
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].is_fault)
			cues_add(&all, f, f->actions[i].requested_ns + 1, 0);
	for (size_t i = 0; i < f->n_node_spans; i++)
		cues_add(&all, f, f->node_spans[i].from_ns, 0);
	for (size_t i = 0; i < f->n_controllers; i++)
		cues_add(&all, f, f->controllers[i].from_ns, 0);
	for (size_t i = 0; i < f->n_gaps; i++) {
		cues_add(&all, f, f->gaps[i].from_ns, 0);
		cues_add(&all, f, f->gaps[i].to_ns, 0);
	}
	for (size_t i = 0; i < DUTIES; i++)
		cues_add_witnesses(&all, f, &c->duties[i]);
	return all;
}

static int cue_compare_times(const void *left, const void *right)
{
	const struct picture_cue *a = left, *b = right;

	if (a->at_ns != b->at_ns)
		return a->at_ns < b->at_ns ? -1 : 1;
	return (a->lasts_ns < b->lasts_ns) - (a->lasts_ns > b->lasts_ns);
}

static int cue_compare_lengths(const void *left, const void *right)
{
	const struct picture_cue *a = left, *b = right;

	return a->lasts_ns == b->lasts_ns  ? cue_compare_times(a, b)
	       : a->lasts_ns > b->lasts_ns ? -1
					   : 1;
}

/* Leaves them by time, and each time once. */
static void cues_thin(struct picture_cues *all, size_t most, int64_t end_ns)
{
	size_t n = 0;

	if (!all->len)
		return;
	qsort(all->at, all->len, sizeof(*all->at), cue_compare_times);
	for (size_t i = 0; i < all->len; i++)
		if (!n || all->at[i].at_ns != all->at[n - 1].at_ns)
			all->at[n++] = all->at[i];
	for (size_t i = 0; i < n; i++)
		if (all->at[i].lasts_ns != CUE_IS_KEPT)
			all->at[i].lasts_ns = (i + 1 < n ? all->at[i + 1].at_ns
							 : end_ns) -
					      all->at[i].at_ns;
	qsort(all->at, n, sizeof(*all->at), cue_compare_lengths);
	while (n > most && all->at[n - 1].lasts_ns != CUE_IS_KEPT)
		n--;
	qsort(all->at, n, sizeof(*all->at), cue_compare_times);
	all->len = n;
}

/* Caller frees. */
static int64_t *cues_times(const struct picture_cues *all)
{
	int64_t *times = xcalloc(all->len + 1, sizeof(*times));

	for (size_t i = 0; i < all->len; i++)
		times[i] = all->at[i].at_ns;
	return times;
}

static void cues_drop_repeats(struct picture_cues *all, const struct picture_cast *c,
			      const struct findings *f)
{
	int64_t *times = cues_times(all);
	struct scene *scenes = scenes_of_run(c, f, times, all->len);
	size_t n = 0;

	for (size_t i = 0; i < all->len; i++)
		if (!i || all->at[i].lasts_ns == CUE_IS_KEPT ||
		    !scenes_look_alike(c, &scenes[i - 1], &scenes[i]))
			all->at[n++] = all->at[i];
	scenes_free(scenes, all->len);
	free(times);
	all->len = n;
}

size_t cluster_picture_moments(const struct findings *f, size_t most, int64_t **out)
{
	/* Each broker reports the same change, so many cues change nothing. */
	enum { CUES_PER_MOMENT = 4 };
	struct picture_cast cast;
	struct picture_cues all;

	cast_of_run(&cast, f);
	all = cues_of_run(&cast, f);
	cues_thin(&all, most < all.len ? CUES_PER_MOMENT * most : most, f->end_ns);
	cues_drop_repeats(&all, &cast, f);
	cues_thin(&all, most, f->end_ns);
	*out = cues_times(&all);
	free(all.at);
	cast_release(&cast);
	return all.len;
}
