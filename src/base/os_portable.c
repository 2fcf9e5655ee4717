/* macOS, and any system with POSIX: missing data is reported as unknown, and other omissions cost little. */
#define _GNU_SOURCE /* NOLINT(bugprone-reserved-identifier): for fopencookie() */
#include "base/os.h"

#include "base/file.h"
#include "base/mac_connections.h"
#include "base/mem.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef __APPLE__
#include <libproc.h>
#include <mach-o/dyld.h>
#include <sys/sysctl.h>
#endif

static void keep_to_us(UNUSED void *arg, int fd)
{
	(void)fcntl(fd, F_SETFD, FD_CLOEXEC); /* fails for what was closed just now */
}

static int kept_to_us(int fd)
{
	if (fd >= 0)
		keep_to_us(NULL, fd);
	return fd;
}

int os_pipe(int ends[2])
{
	if (pipe(ends) != 0)
		return -1;
	keep_to_us(NULL, ends[0]);
	keep_to_us(NULL, ends[1]);
	return 0;
}

int os_socket(int family, int type)
{
	return kept_to_us(socket(family, type, 0));
}

int os_accept(int fd)
{
	return kept_to_us(accept(fd, NULL, NULL));
}

/* A file of another user cannot be opened as one to be made, hence the two steps. */
static int open_claim(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);

	if (fd < 0 && errno == ENOENT)
		fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
	return fd;
}

static char *claim_path(uint16_t port)
{
	return xasprintf("/tmp/kchaos-port-%u", (unsigned)port);
}

/* An empty file, locked. One that was removed between opening and locking does not count. */
int os_claim_port(uint16_t port)
{
	char *path = claim_path(port);
	bool is_gone = true;
	int fd = -1;

	while (is_gone && (fd = open_claim(path)) >= 0) {
		bool is_ours = flock(fd, LOCK_EX | LOCK_NB) == 0;
		struct stat st;

		is_gone = is_ours && (fstat(fd, &st) != 0 || st.st_nlink == 0);
		if (is_ours && !is_gone)
			break;
		(void)close(fd); /* nothing was written to it */
		fd = -1;
	}
	free(path);
	return fd;
}

void os_give_back_port(uint16_t port, int claim)
{
	char *path = claim_path(port);

	(void)unlink(path); /* another user's stays */
	(void)close(claim);
	free(path);
}

/* Libraries open files, too. */
int os_spawn_bare(UNUSED posix_spawn_file_actions_t *files)
{
	file_each_open(keep_to_us, NULL);
	return 0;
}

pid_t os_peer_process(UNUSED int fd)
{
	return 0;
}

int64_t os_written_ns(const struct stat *st)
{
#ifdef __APPLE__
	const struct timespec *at = &st->st_mtimespec;
#else
	const struct timespec *at = &st->st_mtim;
#endif

	return at->tv_sec * NS_PER_S + at->tv_nsec;
}

/* ---- times: macOS can only wait for a length, or by the wall clock ---- */

static int64_t left_until(const struct timespec *at)
{
	struct timespec now;
	int64_t left;

	(void)clock_gettime(CLOCK_MONOTONIC, &now); /* cannot fail for this one */
	left = (at->tv_sec - now.tv_sec) * NS_PER_S + at->tv_nsec - now.tv_nsec;
	return left > 0 ? left : 0;
}

void os_sleep_until(const struct timespec *at)
{
	int64_t left = left_until(at);

	(void)nanosleep(
		&(struct timespec){.tv_sec = left / NS_PER_S, .tv_nsec = left % NS_PER_S},
		NULL);
}

void os_cond_init(pthread_cond_t *c)
{
	(void)pthread_cond_init(c, NULL); /* fails without memory only */
}

/* The wall clock may be set while we wait, so never for long: "woken" for no reason is allowed. */
int os_cond_wait(pthread_cond_t *c, pthread_mutex_t *lock, const struct timespec *until)
{
	const int64_t left = left_until(until);
	const int64_t most = left < NS_PER_S ? left : NS_PER_S;
	struct timespec at;
	int rc;

	(void)clock_gettime(CLOCK_REALTIME, &at);
	at.tv_sec += (at.tv_nsec + most) / NS_PER_S;
	at.tv_nsec = (at.tv_nsec + most) % NS_PER_S;
	rc = pthread_cond_timedwait(c, lock, &at);
	return rc == ETIMEDOUT && left_until(until) > 0 ? 0 : rc;
}

/* ---- this process and this machine ---- */

/* The sender is unknown. */
int os_wait_signal(const sigset_t *set, siginfo_t *out)
{
	int number;

	errno = sigwait(set, &number);
	if (errno != 0)
		return -1;
	*out = (siginfo_t){.si_signo = number, .si_code = SI_USER};
	return number;
}

void os_name_process(UNUSED const char *name)
{
}

void os_spare_memory(void)
{
}

/* The maximum so far; getrusage() has no present value. */
int64_t os_memory_kib(void)
{
	struct rusage u;

	if (getrusage(RUSAGE_SELF, &u) != 0)
		return 0;
#ifdef __APPLE__
	return u.ru_maxrss / 1024; /* there in bytes */
#else
	return u.ru_maxrss;
#endif
}

int64_t os_contended_ns(void)
{
	return 0;
}

char *os_cpu_model(void)
{
#ifdef __APPLE__
	char name[128] = "";
	size_t bytes = sizeof(name) - 1;

	if (sysctlbyname("machdep.cpu.brand_string", name, &bytes, NULL, 0) == 0)
		return xstrdup(name);
#endif
	return NULL;
}

bool os_cpu_time(int64_t *out_used_ns, int64_t *out_idle_ns)
{
	*out_used_ns = *out_idle_ns = 0;
	return false;
}

int64_t os_container_cpu_ns(UNUSED const char *id)
{
	return -1;
}

void os_each_thread(UNUSED const struct text_list *ids, UNUSED os_thread_fn *fn,
		    UNUSED void *arg)
{
}

int64_t os_thread_wait_ns(UNUSED pid_t thread, int *io_fd)
{
	*io_fd = -1;
	return -1;
}

char *os_program_path(void)
{
#ifdef __APPLE__
	char path[4096];
	uint32_t size = sizeof(path);

	return _NSGetExecutablePath(path, &size) == 0 ? realpath(path, NULL) : NULL;
#else
	return NULL;
#endif
}

char *os_process_info(UNUSED pid_t pid, UNUSED const char *name)
{
	return xstrdup("");
}

#ifdef __APPLE__

/* More may come between asking for the size of a list and reading it. */
enum { LIST_SPARE = 16 * 1024 };

struct os_connection *os_connections(size_t *out_len)
{
	static const char name[] = "net.inet.tcp.pcblist64";
	struct os_connection *all;
	size_t bytes = 0;
	uint8_t *table;

	*out_len = 0;
	if (sysctlbyname(name, NULL, &bytes, NULL, 0) != 0)
		return NULL;
	bytes += LIST_SPARE;
	table = xcalloc(bytes, 1);
	all = sysctlbyname(name, table, &bytes, NULL, 0) == 0
		      ? mac_connections_read(table, bytes, out_len)
		      : NULL;
	free(table);
	return all;
}

/* 0: it is no TCP socket. */
static uint64_t socket_key(pid_t pid, const struct proc_fdinfo *file)
{
	struct socket_fdinfo s;
	const struct in_sockinfo *in = &s.psi.soi_proto.pri_tcp.tcpsi_ini;

	if (file->proc_fdtype != PROX_FDTYPE_SOCKET ||
	    proc_pidfdinfo(pid, file->proc_fd, PROC_PIDFDSOCKETINFO, &s, sizeof(s)) !=
		    (int)sizeof(s) ||
	    s.psi.soi_kind != SOCKINFO_TCP)
		return 0;
	return mac_connection_key((uint16_t)in->insi_lport, (uint16_t)in->insi_fport);
}

static void process_mark_sockets(pid_t pid, pid_t session, struct os_connection *all,
				 size_t len)
{
	int bytes = proc_pidinfo(pid, PROC_PIDLISTFDS, 0, NULL, 0);
	struct proc_fdinfo *files;

	if (bytes <= 0)
		return;
	files = xcalloc((size_t)bytes + LIST_SPARE, 1);
	bytes = proc_pidinfo(pid, PROC_PIDLISTFDS, 0, files, bytes + LIST_SPARE);
	for (int i = 0; i < bytes / (int)sizeof(*files); i++) {
		uint64_t key = socket_key(pid, &files[i]);

		for (size_t k = 0; key && k < len; k++)
			if (all[k].inode == key)
				all[k].session = session;
	}
	free(files);
}

void os_find_holders(pid_t session, struct os_connection *all, size_t len)
{
	int bytes = proc_listpids(PROC_UID_ONLY, geteuid(), NULL, 0);
	pid_t *pids;

	if (bytes <= 0)
		return;
	pids = xcalloc((size_t)bytes + LIST_SPARE, 1);
	bytes = proc_listpids(PROC_UID_ONLY, geteuid(), pids, bytes + LIST_SPARE);
	for (int i = 0; i < bytes / (int)sizeof(*pids); i++)
		if (pids[i] > 0 && getsid(pids[i]) == session)
			process_mark_sockets(pids[i], session, all, len);
	free(pids);
}

#else

struct os_connection *os_connections(size_t *out_len)
{
	*out_len = 0;
	return NULL;
}

void os_find_holders(UNUSED pid_t session, UNUSED struct os_connection *all,
		     UNUSED size_t len)
{
}

#endif

/* A socket that listens has no peer. */
bool os_session_listens(pid_t session, uint16_t port)
{
	struct os_connection listener = {.inode = mac_connection_key(htons(port), 0)};

	os_find_holders(session, &listener, 1);
	return listener.session == session;
}

bool os_has_containers(void)
{
	return false;
}

bool os_kernel_has(UNUSED const char *module, UNUSED const char *symbol)
{
	return false;
}

int64_t os_first_chosen_port(void)
{
	return 0;
}

bool os_signal_session(pid_t session, int signal)
{
	return kill(-session, signal) == 0;
}

const char os_kill_session_script[] = "kill -s KILL -- \"-$session\"";

#ifdef __APPLE__
struct stream_taker {
	os_take_fn *take;
	void *arg;
};

static int stream_take(void *taker, const char *bytes, int n)
{
	const struct stream_taker *t = taker;

	return (int)t->take(t->arg, bytes, (size_t)n);
}

FILE *os_stream_to(os_take_fn *take, void *arg)
{
	struct stream_taker taker = {take, arg};

	return fwopen(xmemdup(&taker, sizeof(taker)), stream_take);
}
#else
FILE *os_stream_to(os_take_fn *take, void *arg)
{
	return fopencookie(arg, "w", (cookie_io_functions_t){.write = take});
}
#endif
