#include "cli/output/live.h"

#include "base/layout.h"
#include "base/log.h"
#include "base/strbuf.h"
#include "base/utf8.h"
#include "cli/output/console.h"
#include "cli/output/live_block.h"
#include "runner/record/writer.h"

#include <sys/ioctl.h>
#include <unistd.h>

bool live_may_colour(const FILE *stream)
{
	const char *no = environment_get("NO_COLOR"), *term = environment_get("TERM");

	return console_is_terminal(stream) && !(no && no[0]) &&
	       !(term && strcmp(term, "dumb") == 0);
}

static int columns_of(int fd)
{
	struct winsize w;

	return ioctl(fd, TIOCGWINSZ, &w) == 0 && w.ws_col > 0 ? w.ws_col : 100;
}

static int rows_of(int fd)
{
	struct winsize w;

	return ioctl(fd, TIOCGWINSZ, &w) == 0 && w.ws_row > 0 ? w.ws_row : 24;
}

int live_columns(void)
{
	return columns_of(STDOUT_FILENO);
}

int live_cut(struct strbuf *out, const char *text, int columns, int rows)
{
	int used = 0, lines = 0;

	while (*text && lines < rows) {
		size_t n = colour_escape_length(text);
		bool is_colour = n > 0; /* it may end one before */
		uint32_t c;

		if (!is_colour) {
			n = utf8_decode(text, strlen(text), &c);
			used = c == '\n' ? 0 : used + (int)utf8_width(c);
			lines += c == '\n';
		}
		if (is_colour || used <= columns)
			strbuf_add(out, text, n);
		text += n;
	}
	return lines;
}

/* The last column stays free: some terminals wrap when it is filled. */
static struct live_look live_look_now(const struct live *l)
{
	return (struct live_look){
		.begin_ns = l->begin_ns,
		.columns = l->mode == LIVE_BLOCK ? (size_t)columns_of(STDERR_FILENO) - 1
						 : 0,
		.colour = l->colour};
}

static void erase(struct live *l)
{
	char command[32];

	(void)snprintf(command, sizeof(command), "\033[%dA\033[J", l->drawn_lines);
	if (l->drawn_lines)
		console_write_raw(stderr, command, strlen(command));
	l->drawn_lines = 0;
}

static void live_on_log(void *arg, UNUSED enum log_level level, const char *line)
{
	struct live *l = arg;
	struct strbuf text = STRBUF_INIT;

	if (l->mode == LIVE_BLOCK)
		layout_wrap(&text, line, 0, 2, (size_t)columns_of(STDERR_FILENO) - 1);
	else
		strbuf_addf(&text, "%s\n", line);
	pthread_mutex_lock(&l->lock);
	erase(l);
	(void)fputs(strbuf_text(&text), stderr);
	pthread_mutex_unlock(&l->lock);
	strbuf_release(&text);
}

void live_begin(struct live *l, const char *name, bool quiet, bool json)
{
	const char *term = environment_get("TERM");
	bool screen = isatty(STDERR_FILENO) && !(term && strcmp(term, "dumb") == 0);

	*l = (struct live){
		.name = name, .begin_ns = NEVER, .colour = live_may_colour(stderr)};
	l->mode = json     ? LIVE_JSON
		  : quiet  ? LIVE_QUIET
		  : screen ? LIVE_BLOCK
			   : LIVE_PLAIN;
	(void)pthread_mutex_init(&l->lock, NULL);
	log_set_sink(live_on_log, l);
}

void live_end(struct live *l, bool has_failed)
{
	log_set_sink(NULL, NULL);
	pthread_mutex_lock(&l->lock);
	erase(l);
	pthread_mutex_unlock(&l->lock);
	(void)pthread_mutex_destroy(&l->lock);
	if (has_failed)
		(void)fputs(strbuf_text(&l->progress), stderr);
	strbuf_release(&l->progress);
	strbuf_release(&l->state);
}

static const char *text_last_lines(const struct strbuf *text, int n)
{
	const char *begin = strbuf_text(text), *at = begin + text->len;

	while (at > begin && (at[-1] != '\n' || n-- > 0))
		at--;
	return at;
}

static void live_draw(struct live *l)
{
	enum { PROGRESS_LINES = 6 };
	SCOPED(strbuf_release) struct strbuf all = STRBUF_INIT;
	SCOPED(strbuf_release) struct strbuf cut = STRBUF_INIT;
	int lines;

	strbuf_addstr(&all, text_last_lines(&l->progress, PROGRESS_LINES));
	strbuf_addstr(&all, strbuf_text(&l->state));
	lines = live_cut(&cut, strbuf_text(&all), (int)live_look_now(l).columns,
			 rows_of(STDERR_FILENO) - 1);
	pthread_mutex_lock(&l->lock);
	erase(l);
	(void)fputs(strbuf_text(&cut), stderr);
	(void)fflush(stderr);
	l->drawn_lines = lines;
	pthread_mutex_unlock(&l->lock);
}

static void live_on_stage(void *arg, int64_t at_ns, const char *text)
{
	struct live *l = arg;
	const struct live_look look = live_look_now(l);
	struct strbuf line = STRBUF_INIT;

	if (l->mode != LIVE_PLAIN && l->mode != LIVE_BLOCK)
		return;
	if (l->mode == LIVE_BLOCK && !l->keeps_progress) {
		live_add_line(&look, at_ns, text, &l->progress);
		strbuf_clear(&l->state); /* After the last phase, no tick renews it. */
		live_draw(l);
		return;
	}
	live_add_line(&look, at_ns, text, &line);
	pthread_mutex_lock(&l->lock);
	erase(l);
	(void)fputs(strbuf_text(&line), stderr);
	pthread_mutex_unlock(&l->lock);
	strbuf_release(&line);
}

static void live_on_event(void *arg, const struct event *ev)
{
	struct live *l = arg;
	char *json;

	if (ev->kind == EVENT_PHASE && l->begin_ns == NEVER)
		l->begin_ns = ev->at_ns;
	if (l->mode != LIVE_JSON)
		return;
	json = event_to_json(ev);
	(void)printf("%s\n", json);
	(void)fflush(stdout); /* a reader follows line by line */
	free(json);
}

static void live_on_tick(void *arg, const struct run_status *s)
{
	struct live *l = arg;
	const struct live_look look = live_look_now(l);

	if (l->mode != LIVE_BLOCK)
		return;
	strbuf_clear(&l->state);
	strbuf_addch(&l->state, '\n');
	live_add_block(&look, s, &l->state);
	live_draw(l);
}

struct run_watch live_watch(struct live *l)
{
	return (struct run_watch){.arg = l,
				  .stage = live_on_stage,
				  .event = live_on_event,
				  .tick = live_on_tick};
}
