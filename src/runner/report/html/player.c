/* player.c - the cluster's picture on the page: one moment as markup, and all moments as data for player.js. */
#include "runner/report/html/inspector.h"
#include "runner/report/html/proofs.h"
#include "runner/report/picture/cluster_picture.h"

#include "base/mem.h"

enum { FRAMES_MOST = 64, FRAMES_LEAST = 8, FRAMES_ROOM_KIB = 256 };

struct player_frames {
	struct picture_moment *moments;
	struct strbuf *svgs;
	size_t len;
	/* The run may have more. */
	bool is_thinned;
	/* The items of a JSON array, each with a comma before it. */
	struct strbuf data;
};

static void frames_release(struct player_frames *all)
{
	for (size_t i = 0; i < all->len; i++)
		strbuf_release(&all->svgs[i]);
	free(all->svgs);
	free(all->moments);
	strbuf_release(&all->data);
}

/* The more of the picture is red, and then yellow, the worse it is. */
static int frame_badness(const struct strbuf *svg)
{
	enum { WEIGHT_OF_RED = 100 };
	int sum = 0;

	for (const char *at = strbuf_text(svg); (at = strstr(at, "\"kp-")); at++)
		sum += strncmp(at, "\"kp-bad\"", strlen("\"kp-bad\"")) == 0
			       ? WEIGHT_OF_RED
			       : strncmp(at, "\"kp-warn\"", strlen("\"kp-warn\"")) == 0;
	return sum;
}

/* Each line of the SVG is a string, or 0 if the previous frame has it in the same place. */
static void frame_write_lines(struct strbuf *out, const char *svg, const char *previous)
{
	while (*svg) {
		size_t n = strcspn(svg, "\n"), before = strcspn(previous, "\n");

		if (n && n == before && memcmp(svg, previous, n) == 0) {
			strbuf_addstr(out, ",0");
		} else {
			char *line = xstrndup(svg, n);

			data_write(out, ",\"%s\"", line);
			free(line);
		}
		svg += n + (svg[n] != '\0');
		previous += before + (previous[before] != '\0');
	}
}

/* What has changed since the start of its phase stands out. */
static struct picture_moment frame_moment(const struct page *p, int64_t at_ns)
{
	struct picture_moment m = {at_ns, NEVER};

	for (size_t i = 0; i < p->plan->n_phases; i++)
		if (p->f->phases[i].begun && p->f->phases[i].begin_ns <= at_ns)
			m.before_ns = p->f->phases[i].begin_ns;
	return m;
}

/* A failure gets a frame of its own if there is none within it. */
static struct player_frames frames_make(const struct page *p, size_t most,
					struct span failure)
{
	int64_t *times, own_ns = failure.from_ns + span_ns(failure) / 2;
	size_t n = cluster_picture_moments(p->f, most, &times);
	/* Phases alone can have too many. */
	size_t step = n / (most + 1) + 1;
	struct player_frames all = {.is_thinned = n >= most};

	for (size_t i = 0; i < n; i += step) {
		*GROW(all.moments, all.len) = frame_moment(p, times[i]);
		if (span_ns(failure) > 0 && times[i] < failure.from_ns &&
		    (i + step >= n || times[i + step] >= failure.to_ns))
			*GROW(all.moments, all.len) = frame_moment(p, own_ns);
	}
	free(times);
	all.svgs = xcalloc(all.len + 1, sizeof(*all.svgs));
	cluster_picture_series(p->f, all.moments, all.len, p->t->lang, all.svgs);
	for (size_t i = 0; i < all.len; i++) {
		data_write(&all.data, ",[%.3f,%d", page_seconds(p, all.moments[i].at_ns),
			   frame_badness(&all.svgs[i]));
		frame_write_lines(&all.data, strbuf_text(&all.svgs[i]),
				  i ? strbuf_text(&all.svgs[i - 1]) : "");
		strbuf_addstr(&all.data, "]\n");
	}
	return all;
}

static struct span frame_span(const struct page *p, const struct player_frames *all,
			      size_t i)
{
	return (struct span){all->moments[i].at_ns,
			     i + 1 < all->len ? all->moments[i + 1].at_ns : p->f->end_ns};
}

/* The worst frame within the time, and of equal ones the longest. player.js has the same rule. */
static size_t frames_find_worst(const struct page *p, const struct player_frames *all,
				struct span within)
{
	size_t worst = 0;
	int64_t longest_ns = 0;
	int most = -1;

	for (size_t i = 0; i < all->len; i++) {
		int64_t ns = span_ns(span_within(frame_span(p, all, i), within));
		int badness = ns > 0 ? frame_badness(&all->svgs[i]) : -1;

		if (badness > most || (ns > longest_ns && badness == most)) {
			worst = i;
			most = badness;
			longest_ns = ns;
		}
	}
	return worst;
}

static void player_write_frames(const struct page *p, const struct player_frames *all,
				size_t shown, int64_t at_ns)
{
	html_write(
		p,
		"<figure class=\"picture\"><div class=\"drawing\" role=\"group\" aria-label=\"%s\">",
		W(p, PICTURE));
	strbuf_addstr(p->out, strbuf_text(&all->svgs[shown]));
	html_write(
		p,
		"</div>\n<div class=\"player\" hidden><button type=\"button\" data-play=\"%s\" data-pause=\"%s\"></button>"
		"<input type=\"range\" min=\"0\" max=\"%.3f\" step=\"any\" value=\"%.3f\" aria-label=\"%s\"/><span></span>"
		"<button type=\"button\" class=\"save\">%s</button></div>\n"
		"<p class=\"what says\"></p>",
		W(p, PLAY), W(p, PAUSE), page_seconds(p, p->f->end_ns),
		page_seconds(p, at_ns), W(p, TIME), W(p, SAVE));
	if (all->is_thinned)
		element(p, "p", "what", W(p, FRAMES_LEFT_OUT));
	html_write(p, "<script type=\"application/json\">[");
	strbuf_addstr(p->out, strbuf_text(&all->data) + 1);
	html_write(p, "]</script></figure>\n");
}

int64_t player_write(const struct page *p)
{
	const struct span run = {p->f->begin_ns, p->f->end_ns};
	struct span failure = {0}, within;
	struct player_frames all;
	int64_t at_ns = NEVER;

	if (!cluster_picture_is_known(p->f))
		return NEVER;
	if (p->r->v.overall == VERDICT_FAIL)
		failure = span_within(proofs_time(p), run);
	within = span_ns(failure) > 0 ? failure : run;
	all = frames_make(p, FRAMES_MOST, failure);
	for (size_t most = FRAMES_MOST / 2;
	     most >= FRAMES_LEAST && all.data.len > data_room(p, FRAMES_ROOM_KIB);
	     most /= 2) {
		frames_release(&all);
		all = frames_make(p, most, failure);
	}
	if (all.len) {
		size_t shown = frames_find_worst(p, &all, within);

		at_ns = all.moments[shown].at_ns;
		player_write_frames(p, &all, shown, at_ns);
	}
	frames_release(&all);
	return at_ns;
}
