/* Linux, with what glibc has on top of POSIX. */
#define _GNU_SOURCE /* NOLINT(bugprone-reserved-identifier): its name */
#include "base/os.h"

#include "base/file.h"
#include "base/mem.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/utsname.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <malloc.h>
#define HAS_CLOSEFROM __GLIBC_PREREQ(2, 34)
#else
#define HAS_CLOSEFROM 0
#endif

/* With musl, the kernel's headers are a separate package. */
#if __has_include(<linux/inet_diag.h>)
#include <netinet/in.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <linux/version.h>
#define HAS_BYTES_SENT (LINUX_VERSION_CODE >= KERNEL_VERSION(4, 19, 0))
#else
#define HAS_BYTES_SENT 0
#endif

int os_pipe(int ends[2])
{
	return pipe2(ends, O_CLOEXEC);
}

int os_socket(int family, int type)
{
	return socket(family, type | SOCK_CLOEXEC, 0);
}

int os_accept(int fd)
{
	return accept4(fd, NULL, NULL, SOCK_CLOEXEC);
}

/* In the kernel's table of abstract sockets: "\0kchaos-port-29091". */
int os_claim_port(uint16_t port)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	int fd = os_socket(AF_UNIX, SOCK_STREAM);
	int n = snprintf(at.sun_path + 1, sizeof(at.sun_path) - 1, "kchaos-port-%u",
			 (unsigned)port);
	socklen_t len = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 +
				    (size_t)n);

	if (fd < 0 || bind(fd, (const struct sockaddr *)&at, len) == 0)
		return fd;
	(void)close(fd); /* nothing was written to it */
	return -1;
}

void os_give_back_port(UNUSED uint16_t port, int claim)
{
	(void)close(claim); /* nothing was written to it */
}

int os_spawn_bare(posix_spawn_file_actions_t *files)
{
#if HAS_CLOSEFROM
	return posix_spawn_file_actions_addclosefrom_np(files, STDERR_FILENO + 1);
#else
	(void)files; /* a library's files are inherited, ours are not */
	return 0;
#endif
}

pid_t os_peer_process(int fd)
{
	struct ucred who = {0};
	socklen_t len = sizeof(who);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &who, &len) == 0 ? who.pid : 0;
}

int64_t os_written_ns(const struct stat *st)
{
	return st->st_mtim.tv_sec * NS_PER_S + st->st_mtim.tv_nsec;
}

void os_sleep_until(const struct timespec *at)
{
	(void)clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, at, NULL);
}

/* None of these can fail on Linux. */
void os_cond_init(pthread_cond_t *c)
{
	pthread_condattr_t monotonic;

	(void)pthread_condattr_init(&monotonic);
	(void)pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
	(void)pthread_cond_init(c, &monotonic);
	(void)pthread_condattr_destroy(&monotonic);
}

int os_cond_wait(pthread_cond_t *c, pthread_mutex_t *lock, const struct timespec *until)
{
	return pthread_cond_timedwait(c, lock, until);
}

int os_wait_signal(const sigset_t *set, siginfo_t *out)
{
	return sigwaitinfo(set, out);
}

void os_name_process(const char *name)
{
	(void)prctl(PR_SET_NAME, name, 0, 0, 0);
}

/* A dozen threads, each with an arena of its own, would need twice the memory. */
void os_spare_memory(void)
{
#ifdef __GLIBC__
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): no thread runs yet */
	(void)mallopt(M_ARENA_MAX, 2);
#endif
}

/* The first bytes of one of the kernel's files; "" when there are none. */
static const char *read_small_file(const char *path, char *buf, size_t cap)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? 0 : read(fd, buf, cap - 1);

	if (fd >= 0)
		(void)close(fd); /* read only */
	buf[n > 0 ? n : 0] = '\0';
	return buf;
}
#define SMALL_FILE_TEXT(path) read_small_file((path), (char[256]){0}, 256)

/* The second number is of resident pages. */
int64_t os_memory_kib(void)
{
	const char *second = strchr(SMALL_FILE_TEXT("/proc/self/statm"), ' ');

	return second ? strtoll(second, NULL, 10) * (sysconf(_SC_PAGESIZE) / 1024) : 0;
}

char *os_cpu_model(void)
{
	const char *at = strstr(SMALL_FILE_TEXT("/proc/cpuinfo"), "model name\t: ");

	at = at ? strchr(at, ':') + 2 : NULL;
	return at ? xstrndup(at, strcspn(at, "\n")) : NULL;
}

/* "some ... total=", in µs (kernel: accounting/psi). */
int64_t os_contended_ns(void)
{
	const char *total = strstr(SMALL_FILE_TEXT("/proc/pressure/cpu"), "total=");

	return total ? strtoll(total + strlen("total="), NULL, 10) * NS_PER_US : 0;
}

/* "cpu user nice system idle iowait irq softirq steal", in ticks. */
bool os_cpu_time(int64_t *out_used_ns, int64_t *out_idle_ns)
{
	enum { IDLE = 3, IOWAIT = 4, COLUMNS = 8 };
	const char *at = strchr(SMALL_FILE_TEXT("/proc/stat"), ' ');
	int64_t tick_ns = NS_PER_S / sysconf(_SC_CLK_TCK);

	*out_used_ns = *out_idle_ns = 0;
	for (int i = 0; at && i < COLUMNS; i++) {
		char *end;

		*(i == IDLE || i == IOWAIT ? out_idle_ns : out_used_ns) +=
			strtoll(at, &end, 10) * tick_ns;
		at = end;
	}
	return *out_used_ns > 0;
}

/* Version 2 of control groups has "usage_usec N" in cpu.stat, version 1 has ns in cpuacct.usage. */
static int64_t cgroup_cpu_ns(const char *group)
{
	char *v2 = xasprintf("/sys/fs/cgroup/%s/cpu.stat", group);
	char *v1 = xasprintf("/sys/fs/cgroup/cpuacct/%s/cpuacct.usage", group);
	const char *usec = strstr(SMALL_FILE_TEXT(v2), "usage_usec ");
	const char *ns = SMALL_FILE_TEXT(v1);

	free(v2);
	free(v1);
	if (usec)
		return strtoll(usec + strlen("usage_usec "), NULL, 10) * NS_PER_US;
	return *ns ? strtoll(ns, NULL, 10) : -1;
}

/* Docker's drivers systemd and cgroupfs: with CPU priority, and in their default places. */
int64_t os_container_cpu_ns(const char *id)
{
	static const char *const around_id[][2] = {{"docker-", ".scope"},
						   {"", ""},
						   {"system.slice/docker-", ".scope"},
						   {"docker/", ""}};
	int64_t ns = -1;

	for (size_t i = 0; ns < 0 && i < ARRAY_LEN(around_id); i++) {
		char *group = xasprintf("%s%s%s", around_id[i][0], id, around_id[i][1]);

		ns = cgroup_cpu_ns(group);
		free(group);
	}
	return ns;
}

/* The next process or thread of a folder of /proc; 0: there is no more. */
static pid_t proc_next_id(DIR *dir)
{
	const struct dirent *entry;
	long id = 0;

	/* NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread has this stream */
	while (dir && id <= 0 && (entry = readdir(dir)))
		id = strtol(entry->d_name, NULL, 10);
	return id > 0 ? (pid_t)id : 0;
}

/* Whatever the driver and the parent, the name of a container's control group has its id. */
static bool process_is_in_containers(pid_t pid, const struct text_list *ids)
{
	char path[64], groups[4096];

	(void)snprintf(path, sizeof(path), "/proc/%d/cgroup", (int)pid);
	(void)read_small_file(path, groups, sizeof(groups));
	for (size_t i = 0; i < ids->len; i++)
		if (strstr(groups, ids->items[i]))
			return true;
	return false;
}

static void process_each_thread(pid_t pid, os_thread_fn *fn, void *arg)
{
	char path[64];
	DIR *threads;
	pid_t id;

	(void)snprintf(path, sizeof(path), "/proc/%d/task", (int)pid);
	threads = opendir(path);
	while ((id = proc_next_id(threads)))
		fn(arg, id);
	if (threads)
		(void)closedir(threads); /* read only */
}

void os_each_thread(const struct text_list *ids, os_thread_fn *fn, void *arg)
{
	DIR *all = opendir("/proc");
	pid_t pid;

	while ((pid = proc_next_id(all)))
		if (pid == getpid() || process_is_in_containers(pid, ids))
			process_each_thread(pid, fn, arg);
	if (all)
		(void)closedir(all); /* read only */
}

/* schedstat: ns on a CPU, ns in a run queue, number of time slices. To open it costs several times as much as to read it. */
int64_t os_thread_wait_ns(pid_t thread, int *io_fd)
{
	char text[128];
	const char *second;
	ssize_t n;

	if (*io_fd < 0) {
		(void)snprintf(text, sizeof(text), "/proc/%d/task/%d/schedstat",
			       (int)thread, (int)thread);
		*io_fd = open(text, O_RDONLY | O_CLOEXEC);
	}
	if (*io_fd < 0)
		return -1;
	n = pread(*io_fd, text, sizeof(text) - 1, 0);
	text[n > 0 ? n : 0] = '\0';
	second = strchr(text, ' ');
	return second ? strtoll(second, NULL, 10) : -1;
}

enum { PROCESS_INFO_MAX = 4 * 1024 * 1024 };

/* Not realpath(), which fails once an upgrade has replaced the file. */
char *os_program_path(void)
{
	char path[4096];
	ssize_t n = readlink("/proc/self/exe", path, sizeof(path));

	return n > 0 && (size_t)n < sizeof(path) ? xstrndup(path, (size_t)n) : NULL;
}

char *os_process_info(pid_t pid, const char *name)
{
	char *path = pid ? xasprintf("/proc/%d/%s", (int)pid, name)
			 : xasprintf("/proc/self/%s", name);
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0}; /* then it is "" */

	(void)file_read(path, PROCESS_INFO_MAX, &text, &ignored);
	free(path);
	return strbuf_detach(&text);
}

bool os_has_containers(void)
{
	return true;
}

static bool lists(const char *path, const char *text)
{
	char line[1024];
	FILE *f = fopen(path, "re");
	bool found = false;

	while (f && !found && fgets(line, sizeof(line), f))
		found = strstr(line, text) != NULL;
	if (f)
		(void)fclose(f);
	return found;
}

bool os_kernel_has(const char *module, const char *symbol)
{
	char *word = xasprintf(" %s", symbol), *file = xasprintf("/%s.ko", module), *path;
	bool has = lists("/proc/kallsyms", word);
	struct utsname u;

	if (!has && uname(&u) == 0) {
		path = xasprintf("/lib/modules/%s/modules.dep", u.release);
		has = lists(path, file);
		free(path);
	}
	free(word);
	free(file);
	return has;
}

int64_t os_first_chosen_port(void)
{
	return strtoll(SMALL_FILE_TEXT("/proc/sys/net/ipv4/ip_local_port_range"), NULL,
		       10);
}

/* The group of the process, if it is in the session and no zombie; else 0. */
static pid_t process_group_within(pid_t pid, pid_t session)
{
	char *stat = pid > 0 && getsid(pid) == session ? os_process_info(pid, "stat")
						       : NULL;
	const char *state = stat ? strrchr(stat, ')') : NULL;
	pid_t group = state && strncmp(state, ") Z", 3) != 0 ? getpgid(pid) : 0;

	free(stat);
	return group > 0 ? group : 0;
}

/* Each group gets the signal once, which includes the processes that it has just started. */
bool os_signal_session(pid_t session, int signal)
{
	DIR *all = opendir("/proc");
	bool has_first = kill(-session, signal) == 0, runs = !all && has_first;
	pid_t *groups = NULL;
	size_t n = 0;

	/* NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread has this stream */
	for (const struct dirent *e; all && (e = readdir(all));) {
		pid_t group = process_group_within((pid_t)strtol(e->d_name, NULL, 10),
						   session);
		size_t i = 0;

		runs |= group != 0;
		while (i < n && groups[i] != group)
			i++;
		if (group && group != session && i == n && kill(-group, signal) == 0)
			*GROW(groups, n) = group;
	}
	if (all)
		(void)closedir(all);
	free(groups);
	return runs;
}

/* Behind the name in parentheses, a line has state, parent, group and session. */
const char os_kill_session_script[] =
	"kill -s KILL -- \"-$session\"; for f in /proc/[0-9]*/stat; do "
	"read -r line <\"$f\" || continue; set -- ${line##*\\) }; "
	"[ \"$4\" != \"$session\" ] || kill -s KILL -- \"-$3\"; done";

#if HAS_BYTES_SENT
static bool diag_is_to_loopback(const struct inet_diag_msg *m)
{
	struct in6_addr to;

	memcpy(&to, m->id.idiag_dst, sizeof(to));
	if (m->idiag_family == AF_INET)
		return to.s6_addr[0] == IN_LOOPBACKNET;
	return IN6_IS_ADDR_LOOPBACK(&to) ||
	       (IN6_IS_ADDR_V4MAPPED(&to) && to.s6_addr[12] == IN_LOOPBACKNET);
}

/* A struct inet_diag_msg and its attributes. An older kernel has a shorter tcp_info. */
static struct os_connection diag_read_socket(const char *bytes, size_t len)
{
	struct tcp_info info = {0};
	struct inet_diag_msg m;
	struct nlattr a;

	memcpy(&m, bytes, sizeof(m));
	for (size_t at = sizeof(m); at + sizeof(a) <= len; at += NLMSG_ALIGN(a.nla_len)) {
		size_t n;

		memcpy(&a, bytes + at, sizeof(a));
		if (a.nla_len < sizeof(a) || a.nla_len > len - at)
			break;
		n = a.nla_len - sizeof(a);
		if (a.nla_type == INET_DIAG_INFO)
			memcpy(&info, bytes + at + sizeof(a),
			       n < sizeof(info) ? n : sizeof(info));
	}
	return (struct os_connection){.inode = m.idiag_inode,
				      .sent = info.tcpi_bytes_sent -
					      info.tcpi_bytes_retrans,
				      .received = info.tcpi_bytes_received,
				      .peer_port = ntohs(m.id.idiag_dport),
				      .is_to_loopback = diag_is_to_loopback(&m)};
}

/* False: the list has ended. */
static bool diag_read_part(int fd, struct os_connection **all, size_t *len)
{
	char bytes[8192];
	ssize_t n = recv(fd, bytes, sizeof(bytes), MSG_DONTWAIT);
	struct nlmsghdr h;

	for (size_t at = 0; n > 0 && at + sizeof(h) <= (size_t)n;
	     at += NLMSG_ALIGN(h.nlmsg_len)) {
		memcpy(&h, bytes + at, sizeof(h));
		if (h.nlmsg_type != SOCK_DIAG_BY_FAMILY || h.nlmsg_len > (size_t)n - at ||
		    h.nlmsg_len < sizeof(h) + sizeof(struct inet_diag_msg))
			return false;
		*GROW(*all, *len) = diag_read_socket(bytes + at + sizeof(h),
						     h.nlmsg_len - sizeof(h));
	}
	return n > 0;
}

/* The sockets that listen at `port`; with 0, the established ones. */
static void diag_list(uint8_t family, uint16_t port, struct os_connection **all,
		      size_t *len)
{
	enum { ESTABLISHED = 1, LISTENING = 10 };
	const struct {
		struct nlmsghdr head;
		struct inet_diag_req_v2 body;
	} request = {{.nlmsg_len = sizeof(request),
		      .nlmsg_type = SOCK_DIAG_BY_FAMILY,
		      .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP},
		     {.sdiag_family = family,
		      .sdiag_protocol = IPPROTO_TCP,
		      .idiag_ext = 1 << (INET_DIAG_INFO - 1),
		      .idiag_states = 1U << (port ? LISTENING : ESTABLISHED),
		      .id = {.idiag_sport = htons(port)}}};
	int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);

	if (fd < 0)
		return;
	if (send(fd, &request, sizeof(request), 0) > 0)
		while (diag_read_part(fd, all, len))
			continue;
	(void)close(fd);
}
#endif

static struct os_connection *sockets_list(UNUSED uint16_t port, size_t *out_len)
{
	struct os_connection *all = NULL;

	*out_len = 0;
#if HAS_BYTES_SENT
	diag_list(AF_INET, port, &all, out_len);
	diag_list(AF_INET6, port, &all, out_len);
#endif
	return all;
}

struct os_connection *os_connections(size_t *out_len)
{
	return sockets_list(0, out_len);
}

bool os_session_listens(pid_t session, uint16_t port)
{
	size_t len;
	struct os_connection *all = sockets_list(port, &len);
	bool does = false;

	os_find_holders(session, all, len);
	for (size_t i = 0; i < len; i++)
		does |= all[i].session == session;
	free(all);
	return does;
}

static void process_mark_connections(pid_t pid, pid_t session, struct os_connection *all,
				     size_t len)
{
	char path[64];
	DIR *files;

	(void)snprintf(path, sizeof(path), "/proc/%d/fd", (int)pid);
	files = opendir(path);
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread has this stream */
	for (const struct dirent *e; files && (e = readdir(files));) {
		static const char prefix[] = "socket:[";
		char target[32] = "";
		uint64_t inode;

		if (readlinkat(dirfd(files), e->d_name, target, sizeof(target) - 1) < 0 ||
		    strncmp(target, prefix, strlen(prefix)) != 0)
			continue;
		inode = strtoull(target + strlen(prefix), NULL, 10);
		for (size_t i = 0; i < len; i++)
			if (all[i].inode == inode)
				all[i].session = session;
	}
	if (files)
		(void)closedir(files); /* read only */
}

void os_find_holders(pid_t session, struct os_connection *all, size_t len)
{
	DIR *processes = opendir("/proc");
	pid_t pid;

	while ((pid = proc_next_id(processes)))
		if (getsid(pid) == session)
			process_mark_connections(pid, session, all, len);
	if (processes)
		(void)closedir(processes); /* read only */
}

FILE *os_stream_to(os_take_fn *take, void *arg)
{
	return fopencookie(arg, "w", (cookie_io_functions_t){.write = take});
}
