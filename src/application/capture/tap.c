#include "application/capture/tap.h"

#include <errno.h>
#include <unistd.h>

#include "application/capture/tcp.h"
#include "application/capture/tcpdump.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/str.h"
#include "base/strbuf.h"

enum { TAP_GLANCE_MS = 50, TAP_SAID_MAX = 16 * 1024 };

#define TAP_START_NS (30 * NS_PER_S)
#define TAP_EXIT_NS  (15 * NS_PER_S)

struct tap {
	struct tap_context *context;
	const struct node *node;
	struct sidecar *sidecar;
	struct strbuf said;
	int pipe_in;
	int64_t begin_ns, output_ns;
	_Atomic int64_t end_ns, failure_ns;
	atomic_bool *on_failure;
	pthread_t pump, reader;

	/* of the owner */
	struct text_list left_out; /* addresses, by the filter */
	char *why_blind;           /* to a service, since `clear_ns` */
	int64_t clear_ns;

	/* of the reader, until it is joined */
	FILE *pipe_out;
	struct tcp_table *tcp;
	int64_t packets, unreadable;
	struct err read_error;
	_Atomic int64_t packet_ns; /* of the newest one */
};

static int64_t tap_now(const struct tap *t)
{
	return clock_now(t->context->job.clock);
}

void tap_context_report(struct tap_context *x, const struct traffic_period *p)
{
	(void)pthread_mutex_lock(&x->sink_lock); /* fails on misuse only */
	x->job.sink.period(x->job.sink.arg, p);
	(void)pthread_mutex_unlock(&x->sink_lock);
}

/* ---- the reader ---- */

static void tap_read_addresses(struct tap *t, struct project_addresses *out)
{
	int64_t now_ns = tap_now(t);

	project_addresses_read(t->context->job.cluster, out);
	peers_update(&t->context->peers, out, now_ns);
}

static bool tap_identify(void *arg, struct traffic_connection *c)
{
	const struct tap *t = arg;
	const struct listens *l = &t->node->listens;

	c->node = t->node->id;
	for (size_t i = 0; i < l->n_client_ports; i++)
		if (l->client_ports[i].port == c->port) {
			c->protocol = l->client_ports[i].protocol;
			return peers_identify(&t->context->peers, c);
		}
	return false;
}

/* Containers get other addresses when they start again. */
static void tap_learn_peer(struct tap *t, const struct segment *s, int64_t at_ns)
{
	struct project_addresses addresses = {0};
	char peer[TRAFFIC_ADDRESS_MAX];

	segment_peer_text(&s->ends, peer, sizeof(peer));
	if (peers_are_outdated(&t->context->peers, peer, at_ns))
		tap_read_addresses(t, &addresses);
	project_addresses_release(&addresses);
}

static void tap_on_segment(void *arg, const struct segment *s, int64_t wall_ns)
{
	struct tap *t = arg;
	struct tap_context *x = t->context;
	int64_t at_ns = x->job.time_from_wall(x->job.arg, t->node->id, wall_ns);
	int64_t now_ns = tap_now(t);

	if (at_ns > now_ns) /* the clock of another host, before it was compared */
		at_ns = now_ns;
	atomic_store(&t->packet_ns, at_ns);
	t->packets++;
	t->unreadable += !s;
	if (!s)
		return;
	if (s->is_outgoing && s->flags & SEGMENT_SYN)
		tap_learn_peer(t, s, at_ns);
	(void)pthread_mutex_lock(&x->sink_lock);
	tcp_table_add(t->tcp, s, at_ns);
	(void)pthread_mutex_unlock(&x->sink_lock);
}

static void *tap_read(void *arg)
{
	struct tap *t = arg;

	t->tcp = tcp_table_new(&t->context->job.sink, tap_identify, t);
	(void)packets_read(t->pipe_out, tap_on_segment, t, &t->read_error);
	(void)pthread_mutex_lock(&t->context->sink_lock);
	tcp_table_free(t->tcp);
	(void)pthread_mutex_unlock(&t->context->sink_lock);
	return NULL;
}

static int tap_start_reader(struct tap *t, struct err *e)
{
	int ends[2];

	if (os_pipe(ends) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot create a pipe");
	t->pipe_in = ends[1];
	t->pipe_out = fdopen(ends[0], "r");
	if (t->pipe_out && pthread_create(&t->reader, NULL, tap_read, t) == 0)
		return 0;
	(void)(t->pipe_out ? fclose(t->pipe_out) : close(ends[0]));
	(void)close(ends[1]);
	return err_set(e, CODE_NO_RESOURCE, "cannot start a thread");
}

/* ---- the pump ---- */

/* A write fails if the reader has given up; read_error says why. */
static void tap_on_output(void *arg, bool is_stderr, const char *bytes, size_t n)
{
	struct tap *t = arg;

	if (is_stderr) {
		strbuf_add(&t->said, bytes, n);
		return;
	}
	while (n > 0) {
		ssize_t written = write(t->pipe_in, bytes, n);

		if (written < 0 && errno != EINTR)
			break;
		if (written > 0) {
			bytes += written;
			n -= (size_t)written;
		}
	}
	t->output_ns = tap_now(t);
}

static int64_t tap_end_ns(const struct tap *t)
{
	int64_t own_ns = atomic_load(&t->end_ns);

	return own_ns == NEVER ? atomic_load(&t->context->end_ns) : own_ns;
}

static enum tcpdump_reading tap_reading(const struct tap *t)
{
	int64_t end_ns = tap_end_ns(t);

	if (end_ns == NEVER)
		return TCPDUMP_READING;
	return tcpdump_reading_at(tap_now(t), end_ns, atomic_load(&t->packet_ns),
				  t->output_ns);
}

/* false: tcpdump has ended before it was asked to. */
static bool tap_follow(struct tap *t, enum tcpdump_reading *out)
{
	int64_t until_ns;

	while ((*out = tap_reading(t)) == TCPDUMP_READING)
		if (!sidecar_read(t->sidecar, TAP_GLANCE_MS))
			return false;
	sidecar_close_input(t->sidecar);
	until_ns = tap_now(t) + TAP_EXIT_NS;
	while (sidecar_read(t->sidecar, TAP_GLANCE_MS) && tap_now(t) < until_ns)
		continue;
	return true;
}

static void tap_stop_reader(struct tap *t)
{
	(void)close(t->pipe_in);
	(void)pthread_join(t->reader, NULL);
}

static void *tap_pump(void *arg)
{
	struct tap *t = arg;
	enum tcpdump_reading reading;
	bool is_complete = tap_follow(t, &reading);
	struct traffic_period p = {.node = t->node->id, .begin_ns = t->begin_ns};

	tap_stop_reader(t);
	p.end_ns = is_complete ? tap_end_ns(t) : atomic_load(&t->packet_ns);
	p.end_ns = p.end_ns < p.begin_ns ? p.begin_ns : p.end_ns;
	p.packets = t->packets;
	p.dropped = reading == TCPDUMP_READ_ALL && !t->read_error.kind
			    ? tcpdump_news_read(strbuf_text(&t->said)).dropped
			    : -1;
	if (p.dropped >= 0)
		p.dropped += t->unreadable;
	log_debug("capture", "%s: %lld packets, %lld dropped. %s",
		  node_title(t->node).text, (long long)p.packets, (long long)p.dropped,
		  t->read_error.msg);
	tap_context_report(t->context, &p);
	if (!is_complete) {
		atomic_store(&t->failure_ns, p.end_ns);
		atomic_store(t->on_failure, true);
	}
	sidecar_remove(t->sidecar);
	return NULL;
}

/* ---- start and end ---- */

static int tap_await_capturing(struct tap *t, struct err *e)
{
	int64_t until_ns = tap_now(t) + TAP_START_NS;
	bool runs = true;
	const char *last;
	size_t n;

	while (runs && tap_now(t) < until_ns) {
		runs = sidecar_read(t->sidecar, TAP_GLANCE_MS / 5);
		if (tcpdump_news_read(strbuf_text(&t->said)).is_capturing)
			return 0;
	}
	last = str_last_line(strbuf_text(&t->said), &n);
	if (n)
		return err_set(e, CODE_HELPER_FAILED, "%.*s", (int)n, last);
	return err_set(e, CODE_HELPER_FAILED, "tcpdump has not started");
}

static int tap_start_sidecar(struct tap *t, struct err *e)
{
	struct sidecar_job job = {
		.caps = TCPDUMP_CAPS, .output = tap_on_output, .arg = t};
	struct project_addresses addresses = {0};
	char *script;

	tap_read_addresses(t, &addresses);
	job.script = script = tcpdump_script(&t->node->listens, &addresses.nodes);
	t->left_out = addresses.nodes;
	addresses.nodes = (struct text_list){0};
	project_addresses_release(&addresses);
	t->sidecar = sidecar_start(t->context->job.cluster, t->node, &job, e);
	free(script);
	return t->sidecar ? tap_await_capturing(t, e) : -1;
}

static int tap_start_threads(struct tap *t, bool *out_in_time, struct err *e)
{
	if (tap_start_reader(t, e) < 0)
		return -1;
	if (tap_start_sidecar(t, e) == 0) {
		t->clear_ns = t->begin_ns = tap_now(t);
		*out_in_time = tcpdump_news_read(strbuf_text(&t->said)).was_in_time;
		if (pthread_create(&t->pump, NULL, tap_pump, t) == 0)
			return 0;
		(void)err_set(e, CODE_NO_RESOURCE, "cannot start a thread");
	}
	if (t->sidecar)
		sidecar_remove(t->sidecar);
	tap_stop_reader(t);
	return -1;
}

struct tap *tap_start(struct tap_context *x, const struct node *node, bool *out_in_time,
		      atomic_bool *on_failure, struct err *e)
{
	struct tap *t = xcalloc(1, sizeof(*t));

	t->context = x;
	t->node = node;
	t->on_failure = on_failure;
	atomic_init(&t->end_ns, NEVER);
	atomic_init(&t->failure_ns, NEVER);
	strbuf_limit(&t->said, TAP_SAID_MAX);
	if (tap_start_threads(t, out_in_time, e) == 0)
		return t;
	text_list_release(&t->left_out);
	strbuf_release(&t->said);
	free(t);
	return NULL;
}

void tap_look_for_hidden(struct tap *t)
{
	struct project_addresses addresses = {0};
	int64_t now_ns = tap_now(t);
	const char *taker;
	char *guest;

	if (t->why_blind)
		return;
	tap_read_addresses(t, &addresses);
	project_addresses_release(&addresses);
	taker = peers_service_among(&t->context->peers, &t->left_out);
	guest = project_service_in_node(t->context->job.cluster);
	if (guest)
		t->why_blind = xasprintf(
			"service '%s' shares the network of a node, whose traffic is left out",
			guest);
	else if (taker)
		t->why_blind = xasprintf(
			"service '%s' has the address of a node, whose traffic is left out",
			taker);
	else
		t->clear_ns = now_ns;
	free(guest);
}

static void tap_report_hidden(const struct tap *t)
{
	int64_t end_ns = tap_end_ns(t);
	const struct traffic_period p = {.node = t->node->id,
					 .begin_ns = t->clear_ns < end_ns ? t->clear_ns
									  : end_ns,
					 .end_ns = end_ns,
					 .why_not = t->why_blind};

	if (t->why_blind)
		tap_context_report(t->context, &p);
}

void tap_end(struct tap *t)
{
	if (tap_end_ns(t) == NEVER)
		atomic_store(&t->end_ns, tap_now(t));
}

int64_t tap_failure_ns(const struct tap *t)
{
	return atomic_load(&t->failure_ns);
}

void tap_free(struct tap *t)
{
	if (!t)
		return;
	(void)pthread_join(t->pump, NULL);
	tap_report_hidden(t);
	free(t->why_blind);
	text_list_release(&t->left_out);
	strbuf_release(&t->said);
	free(t);
}
