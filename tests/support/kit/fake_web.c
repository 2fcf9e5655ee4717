#include "fake_web.h"

#include "base/mem.h"
#include "base/strbuf.h"

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MOST = 32, GLANCE_MS = 5 };

struct web_guest {
	int fd;
	struct strbuf in;
};

struct fake_web {
	pthread_mutex_t lock; /* over all but the thread, the port and the flag */
	pthread_t thread;
	atomic_bool ends;
	int port;
	int listener; /* -1: it does not listen */
	struct fake_web_reply reply;
	struct web_guest guests[MOST];
	size_t n_guests, n_requests, n_connections;
	char *last;
};

static void fake_web_listen(struct fake_web *f)
{
	struct sockaddr_in at = {.sin_family = AF_INET,
				 .sin_port = htons((uint16_t)f->port),
				 .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t len = sizeof(at);
	int on = 1, rc;

	f->listener = socket(AF_INET, SOCK_STREAM, 0);
	assert(f->listener >= 0);
	(void)setsockopt(f->listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
	rc = bind(f->listener, (struct sockaddr *)&at, sizeof(at));
	assert(rc == 0);
	rc = listen(f->listener, MOST);
	assert(rc == 0);
	rc = getsockname(f->listener, (struct sockaddr *)&at, &len);
	assert(rc == 0);
	f->port = ntohs(at.sin_port);
}

static void fake_web_drop_guest(struct fake_web *f, size_t i)
{
	(void)close(f->guests[i].fd);
	strbuf_release(&f->guests[i].in);
	f->guests[i] = f->guests[--f->n_guests];
}

static void fake_web_close(struct fake_web *f)
{
	while (f->n_guests)
		fake_web_drop_guest(f, 0);
	if (f->listener >= 0)
		(void)close(f->listener);
	f->listener = -1;
}

static bool is_whole_request(const struct strbuf *in)
{
	const char *text = strbuf_text(in), *end = strstr(text, "\r\n\r\n");
	const char *length = end ? strcasestr(text, "content-length:") : NULL;

	return end &&
	       in->len >= (size_t)(end + 4 - text) +
				  (length && length < end ? strtoul(length + 15, NULL, 10)
							  : 0);
}

static void reply_text(const struct fake_web_reply *r, bool is_head, struct strbuf *out)
{
	size_t times = r->repeat ? r->repeat : 1;
	const char *content = r->content ? r->content : "";

	if (r->mood == FAKE_WEB_BABBLES) {
		strbuf_addstr(out, "SSH-2.0-OpenSSH_9.2\r\n");
		return;
	}
	strbuf_addf(out, "HTTP/1.1 %d X\r\nContent-Length: %zu\r\n%s%s\r\n",
		    r->status ? r->status : 200, times * strlen(content),
		    r->header ? r->header : "", r->header ? "\r\n" : "");
	for (size_t i = 0; !is_head && i < times; i++)
		strbuf_addstr(out, content);
}

/* False: the connection is to be closed. */
static bool fake_web_answer(struct fake_web *f, struct web_guest *g)
{
	struct strbuf out = STRBUF_INIT;
	bool is_head = strncmp(strbuf_text(&g->in), "HEAD ", 5) == 0;
	size_t sent = 0;

	f->n_requests++;
	free(f->last);
	f->last = strbuf_detach(&g->in);
	if (f->reply.mood == FAKE_WEB_HANGS_UP || f->reply.mood == FAKE_WEB_SILENT)
		return f->reply.mood == FAKE_WEB_SILENT;
	reply_text(&f->reply, is_head, &out);
	while (sent < out.len) {
		ssize_t n = send(g->fd, out.buf + sent, out.len - sent, MSG_NOSIGNAL);

		if (n <= 0)
			break;
		sent += (size_t)n;
	}
	strbuf_release(&out);
	return sent > 0 && f->reply.mood == FAKE_WEB_ANSWERS;
}

static void fake_web_read(struct fake_web *f, size_t i)
{
	struct web_guest *g = &f->guests[i];
	char chunk[4096];
	ssize_t n = recv(g->fd, chunk, sizeof(chunk), MSG_DONTWAIT);

	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n > 0)
		strbuf_add(&g->in, chunk, (size_t)n);
	if (n <= 0 || (is_whole_request(&g->in) && !fake_web_answer(f, g)))
		fake_web_drop_guest(f, i);
}

static void fake_web_accept(struct fake_web *f)
{
	struct pollfd p = {.fd = f->listener, .events = POLLIN};

	if (f->listener < 0 || f->n_guests == MOST || poll(&p, 1, 0) != 1)
		return;
	f->guests[f->n_guests++] = (struct web_guest){
		.fd = accept(f->listener, NULL, NULL)};
	f->n_connections++;
}

static void *fake_web_main(void *arg)
{
	struct fake_web *f = arg;

	while (!atomic_load(&f->ends)) {
		(void)pthread_mutex_lock(&f->lock);
		fake_web_accept(f);
		for (size_t i = f->n_guests; i-- > 0;)
			fake_web_read(f, i);
		(void)pthread_mutex_unlock(&f->lock);
		(void)poll(NULL, 0, GLANCE_MS);
	}
	return NULL;
}

struct fake_web *fake_web_new(void)
{
	struct fake_web *f = xcalloc(1, sizeof(*f));
	int rc;

	(void)pthread_mutex_init(&f->lock, NULL);
	fake_web_listen(f);
	rc = pthread_create(&f->thread, NULL, fake_web_main, f);
	assert(rc == 0);
	return f;
}

void fake_web_free(struct fake_web *f)
{
	if (!f)
		return;
	atomic_store(&f->ends, true);
	(void)pthread_join(f->thread, NULL);
	fake_web_close(f);
	(void)pthread_mutex_destroy(&f->lock);
	free(f->last);
	free(f);
}

int fake_web_port(const struct fake_web *f)
{
	return f->port;
}

void fake_web_say(struct fake_web *f, const struct fake_web_reply *reply)
{
	(void)pthread_mutex_lock(&f->lock);
	f->reply = *reply;
	(void)pthread_mutex_unlock(&f->lock);
}

void fake_web_stop(struct fake_web *f)
{
	(void)pthread_mutex_lock(&f->lock);
	fake_web_close(f);
	(void)pthread_mutex_unlock(&f->lock);
}

void fake_web_start(struct fake_web *f)
{
	(void)pthread_mutex_lock(&f->lock);
	fake_web_listen(f);
	(void)pthread_mutex_unlock(&f->lock);
}

size_t fake_web_count(struct fake_web *f)
{
	size_t n;

	(void)pthread_mutex_lock(&f->lock);
	n = f->n_requests;
	(void)pthread_mutex_unlock(&f->lock);
	return n;
}

size_t fake_web_connections(struct fake_web *f)
{
	size_t n;

	(void)pthread_mutex_lock(&f->lock);
	n = f->n_connections;
	(void)pthread_mutex_unlock(&f->lock);
	return n;
}

char *fake_web_last(struct fake_web *f)
{
	char *text;

	(void)pthread_mutex_lock(&f->lock);
	text = xstrdup(f->last ? f->last : "");
	(void)pthread_mutex_unlock(&f->lock);
	return text;
}
