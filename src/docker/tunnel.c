/* tunnel.c - connections to Docker daemons behind ssh. */
#include "docker/http.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/os.h"
#include "base/spawn.h"
#include "base/strbuf.h"

enum {
	TAIL_MAX = 480,  /* what is looked at for the words; blanks may go */
	WORDS_MAX = 240, /* of an error's text, which has more details */
	GRACE_MS = 1000, /* for the last output of a process that ended by itself */
	ARGS_MAX = 20,
};

struct tunnel {
	int fd;       /* curl's end */
	int listener; /* where curl connects it to; -1: it has */
	pid_t pid;    /* 0: not started yet, or it could not be */
	int words[2]; /* a pipe: what it writes to stderr */
};

struct tunnels {
	const struct engine_where *where;
	struct tunnel *items;
	size_t len;
	char words[WORDS_MAX + 1];
};

struct tunnels *tunnels_new(const struct engine_where *where)
{
	struct tunnels *t;

	if (!where->ssh_host)
		return NULL;
	t = xcalloc(1, sizeof(*t));
	t->where = where;
	return t;
}

static void close_if(int fd)
{
	if (fd >= 0)
		(void)close(fd);
}

/* Read at the end only: it must neither stop a process that has filled it, nor make us wait. */
static bool open_words(int words[2])
{
	if (os_pipe(words) < 0)
		return false;
	for (int i = 0; i < 2; i++)
		(void)fcntl(words[i], F_SETFL, O_NONBLOCK); /* cannot fail for a pipe */
	return true;
}

static void tunnel_close_words(const int words[2])
{
	close_if(words[0]);
	close_if(words[1]);
}

/* Joins lines with blanks, and keeps the end: what went wrong comes last, after banners. */
static void tunnel_keep_stderr(struct tunnels *t, const char *text, size_t n)
{
	size_t to = 0;

	while (n > 0 && (text[n - 1] == '\n' || text[n - 1] == '\r'))
		n--;
	if (n > WORDS_MAX) {
		text += n - WORDS_MAX;
		n = WORDS_MAX;
	}
	for (size_t i = 0; i < n; i++) {
		bool is_blank = text[i] <= ' ' ||
				text[i] > '~'; /* what is not ASCII, too */

		if (!is_blank || (to > 0 && t->words[to - 1] != ' '))
			t->words[to++] = (char)(is_blank ? ' ' : text[i]);
	}
	t->words[to] = '\0';
}

static void tunnel_read_stderr(struct tunnels *t, int fd)
{
	struct strbuf all = STRBUF_INIT;
	size_t tail;
	char piece[4096];
	ssize_t n;

	while ((n = read(fd, piece, sizeof(piece))) > 0)
		strbuf_add(&all, piece, (size_t)n);
	tail = all.len < TAIL_MAX ? all.len : TAIL_MAX;
	if (tail > 0)
		tunnel_keep_stderr(t, all.buf + all.len - tail, tail);
	strbuf_release(&all);
}

/* "ssh -l USER -p PORT ... -- HOST docker ...": argv's texts are borrowed but for *out_host. */
static void arguments(const struct engine_where *w, const char *program,
		      const char *argv[ARGS_MAX], char **out_host)
{
	/* A host that drops everything: known after 10 s, in mid connection after 45. */
	static const char *const options[] = {
		"-o", "ConnectTimeout=10",     "-o", "ServerAliveInterval=15",
		"-o", "ServerAliveCountMax=3", "-T", "--"};
	size_t n = 0;

	argv[n++] = program;
	if (w->ssh_user) {
		argv[n++] = "-l";
		argv[n++] = w->ssh_user;
	}
	if (w->ssh_port) {
		argv[n++] = "-p";
		argv[n++] = w->ssh_port;
	}
	for (size_t i = 0; i < ARRAY_LEN(options); i++)
		argv[n++] = options[i];
	argv[n++] = w->ssh_host;
	argv[n++] = "docker";
	*out_host = w->ssh_socket ? xasprintf("--host=unix://%s", w->ssh_socket) : NULL;
	if (*out_host)
		argv[n++] = *out_host;
	argv[n++] = "system";
	argv[n++] = "dial-stdio";
	argv[n] = NULL;
}

static void tunnel_start(struct tunnels *t, int far_end, struct tunnel *out)
{
	const char *named = environment_get("KCHAOS_SSH");
	const char *program = named && *named ? named : "ssh";
	const char *argv[ARGS_MAX] = {0};
	char *host = NULL, *copy[ARGS_MAX] = {0};
	int rc;

	arguments(t->where, program, argv, &host);
	for (size_t i = 0; argv[i]; i++)
		copy[i] = xstrdup(argv[i]);
	rc = spawn_child(&(struct spawn){.program = program,
					 .argv = copy,
					 .env = environ,
					 .in = far_end,
					 .out = far_end,
					 .err = out->words[1],
					 .own_session = true},
			 &out->pid);
	if (rc != 0) {
		out->pid = 0;
		(void)snprintf(t->words, sizeof(t->words),
			       "cannot start '%s' (is openssh-client installed?): %s",
			       program, ERRNO_TEXT(rc));
	}
	for (size_t i = 0; copy[i]; i++)
		free(copy[i]);
	free(host);
}

/* Listens on a port that the kernel chooses; it goes where curl will connect to. */
static int listen_somewhere(struct curl_sockaddr *address)
{
	struct sockaddr_in name = {.sin_family = AF_INET,
				   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t len = sizeof(name);
	int fd = os_socket(AF_INET, SOCK_STREAM);

	if (fd < 0)
		return -1;
	if (bind(fd, (const struct sockaddr *)&name, sizeof(name)) == 0 &&
	    listen(fd, 1) == 0 && getsockname(fd, (struct sockaddr *)&name, &len) == 0) {
		address->family = AF_INET;
		address->addrlen = sizeof(name);
		memcpy(&address->addr, &name, sizeof(name));
		return fd;
	}
	(void)close(fd);
	return -1;
}

/*
 * curl 7.88 also connects sockets that are marked as connected (CURL_SOCKOPT_ALREADY_CONNECTED, fixed in
 * 8.0), and uses no connection twice whose other end has no address, as ends of socket pairs. So it is
 * given something to connect to; ssh gets the other end when it has, in on_connected().
 */
static curl_socket_t on_open(void *arg, UNUSED curlsocktype purpose,
			     struct curl_sockaddr *address)
{
	struct tunnels *t = arg;
	struct tunnel tunnel = {.words = {-1, -1},
				.listener = listen_somewhere(address),
				.fd = os_socket(AF_INET, SOCK_STREAM)};

	t->words[0] = '\0';
	if (!open_words(tunnel.words) || tunnel.listener < 0 || tunnel.fd < 0) {
		tunnel_close_words(tunnel.words);
		close_if(tunnel.listener);
		close_if(tunnel.fd);
		return CURL_SOCKET_BAD;
	}
	*GROW(t->items, t->len) = tunnel;
	return tunnel.fd;
}

/* Are these the two ends of one connection? */
static bool are_ends(int far_end, int near_end)
{
	struct sockaddr_in far_peer = {0}, near_own = {0};
	socklen_t n = sizeof(far_peer), m = sizeof(near_own);

	return getpeername(far_end, (struct sockaddr *)&far_peer, &n) == 0 &&
	       getsockname(near_end, (struct sockaddr *)&near_own, &m) == 0 &&
	       far_peer.sin_port == near_own.sin_port &&
	       far_peer.sin_addr.s_addr == near_own.sin_addr.s_addr;
}

/* The other end of our own connection: any process of this machine may connect to a port. -1: not yet. */
static int accept_own(const struct tunnel *tunnel)
{
	struct pollfd p = {.fd = tunnel->listener, .events = POLLIN};
	const int yes = 1;

	while (poll(&p, 1, 0) > 0) {
		int fd = os_accept(tunnel->listener);

		if (fd < 0)
			return -1;
		if (are_ends(fd, tunnel->fd)) {
			/* What it writes goes at once; else it would only be slower. */
			(void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof(yes));
			return fd;
		}
		(void)close(fd);
	}
	return -1;
}

/* Before each request, also over a connection that is kept: a process for every one that has none. When
 * it cannot be started curl finds its end closed, and the text has the cause. */
static int on_connected(void *arg, UNUSED char *ip, UNUSED char *local_ip,
			UNUSED int port, UNUSED int local_port)
{
	struct tunnels *t = arg;

	for (size_t i = 0; i < t->len; i++) {
		struct tunnel *tunnel = &t->items[i];
		int far_end = tunnel->listener >= 0 ? accept_own(tunnel) : -1;

		if (far_end < 0)
			continue;
		(void)close(tunnel->listener);
		tunnel->listener = -1;
		tunnel_start(t, far_end, tunnel);
		(void)close(far_end);
	}
	return CURL_PREREQFUNC_OK;
}

/* Has the other side ended the connection? Unwanted data is skipped, within limits. */
static bool has_hung_up(int fd)
{
	char unread[4096];

	for (int i = 0; i < 100; i++) {
		ssize_t n = recv(fd, unread, sizeof(unread), MSG_DONTWAIT);

		if (n <= 0)
			return n == 0 || (errno != EAGAIN && errno != EINTR);
	}
	return false;
}

static void end_tunnel(struct tunnels *t, const struct tunnel *tunnel)
{
	bool hung_up = has_hung_up(tunnel->fd);

	(void)close(tunnel->fd);
	close_if(tunnel->listener);
	if (tunnel->pid > 0) {
		(void)spawn_end(tunnel->pid, hung_up ? GRACE_MS : 0);
		tunnel_read_stderr(t, tunnel->words[0]);
	}
	tunnel_close_words(tunnel->words);
}

static int on_close(void *arg, curl_socket_t fd)
{
	struct tunnels *t = arg;

	for (size_t i = 0; i < t->len; i++) {
		struct tunnel tunnel = t->items[i];

		if (tunnel.fd != fd)
			continue;
		t->items[i] = t->items[t->len - 1];
		t->items[--t->len] = (struct tunnel){0}; /* as GROW() left it */
		end_tunnel(t, &tunnel);
		return 0;
	}
	return close(fd);
}

void tunnels_use(struct tunnels *t, CURL *curl)
{
	if (!t)
		return;
	(void)curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, on_open);
	(void)curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, t);
	(void)curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, on_connected);
	(void)curl_easy_setopt(curl, CURLOPT_PREREQDATA, t);
	(void)curl_easy_setopt(curl, CURLOPT_CLOSESOCKETFUNCTION, on_close);
	(void)curl_easy_setopt(curl, CURLOPT_CLOSESOCKETDATA, t);
}

const char *tunnels_stderr(const struct tunnels *t)
{
	return t ? t->words : "";
}

void tunnels_free(struct tunnels *t)
{
	if (!t)
		return;
	for (size_t i = 0; i < t->len; i++)
		end_tunnel(t, &t->items[i]);
	free(t->items);
	free(t);
}
