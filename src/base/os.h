/*
 * os.h - what Linux and macOS do differently, or what only Linux has. Nobody else asks which one it is.
 *
 * os_linux.c does it as Linux can. os_portable.c has what POSIX and macOS have in common; it is built on macOS,
 * and on Linux by `make PORTABLE=1`. `make layers` keeps Linux's own headers and functions out of other files.
 * Threads: any. Fails: as what it stands for, with errno.
 */
#ifndef BASE_OS_H
#define BASE_OS_H

#include "base/base.h"
#include "base/lists.h"

#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <sys/types.h>

/* ---- streams ---- */

/* A stream that gives all that is written to it to `take`, which returns `n`. NULL: no memory. */
typedef ssize_t os_take_fn(void *arg, const char *bytes, size_t n);
FILE *os_stream_to(os_take_fn *take, void *arg);

/* ---- files that programs which are started do not get ---- */

int os_pipe(int ends[2]);
int os_socket(int family, int type);
int os_accept(int fd);

/* For a program about to be started: it gets its first three files, and no other. Returns an errno, or 0. */
int os_spawn_bare(posix_spawn_file_actions_t *files);

/* The right to a port, which only one kchaos of this machine can have, until it gives it back or dies; the port itself
 * is not bound. -1: it is taken; else a file, which holds it. */
int os_claim_port(uint16_t port);
void os_give_back_port(uint16_t port, int claim);

/* The process that listens at the other end of a unix socket. 0: unknown. */
pid_t os_peer_process(int fd);

struct stat;
int64_t os_written_ns(const struct stat *st); /* when the file was, in ns since 1970 */

/* ---- times of CLOCK_MONOTONIC ---- */

void os_sleep_until(const struct timespec *at); /* may return early on a signal */

/* A condition variable, and a wait for it as pthread_cond_timedwait()'s. */
void os_cond_init(pthread_cond_t *c);
int os_cond_wait(pthread_cond_t *c, pthread_mutex_t *lock, const struct timespec *until);

/* ---- this process ---- */

int os_wait_signal(const sigset_t *set, siginfo_t *out); /* as sigwaitinfo does */
void os_name_process(const char *name);                  /* for lists of processes */
void os_spare_memory(void);                              /* before the first thread */
int64_t os_memory_kib(void);                             /* 0: unknown */

/* The file of the running program, without symbolic links. NULL: unknown. Caller frees. */
char *os_program_path(void);

/* Content of /proc/PID/NAME (pid 0: this process). "": none. Caller frees. */
char *os_process_info(pid_t pid, const char *name);

/* ---- a session, whose processes may be in several groups; other systems than Linux reach only its first group ---- */

/* Signal 0 only asks. False: no process of it runs. */
bool os_signal_session(pid_t session, int signal);
/* The same with SIGKILL for /bin/sh, with the number in $session. */
extern const char os_kill_session_script[];

struct os_connection {
	/* by which os_find_holders() knows it */
	uint64_t inode;
	/* bytes so far, without retransmissions */
	uint64_t sent, received;
	bool is_to_loopback;
	uint16_t peer_port;
	/* set by os_find_holders(); 0: none */
	pid_t session;
};
/* The established TCP connections of this machine; none where the system does not list them. Caller frees. */
struct os_connection *os_connections(size_t *out_len);
/* Marks those that a process of the session has open. */
void os_find_holders(pid_t session, struct os_connection *all, size_t len);
/* Does a process of the session listen at this TCP port? */
bool os_session_listens(pid_t session, uint16_t port);

/* ---- this machine ---- */

/* "AMD EPYC 7763 64-Core Processor"; NULL: unknown. Caller frees. */
char *os_cpu_model(void);

/* How long, since its start, some program has waited for a processor. 0: unknown. */
int64_t os_contended_ns(void);

/* Time of all CPUs since the machine started; what the host of a virtual machine took counts as used. False: unknown. */
bool os_cpu_time(int64_t *out_used_ns, int64_t *out_idle_ns);

/* CPU time of a container since it started, by its control group. -1: the group is not visible from here. */
int64_t os_container_cpu_ns(const char *id);

/* Calls `fn` for each thread of this process and of the containers `ids`, as far as they are visible from here. */
typedef void os_thread_fn(void *arg, pid_t thread);
void os_each_thread(const struct text_list *ids, os_thread_fn *fn, void *arg);

/* The time so far in which the thread could run but had no CPU; -1: unknown. `*io_fd` is -1, or the file that an earlier
 * call for this thread has opened. The caller closes it. */
int64_t os_thread_wait_ns(pid_t thread, int *io_fd);

/* Do containers run on this machine's kernel, at addresses that are reached from here? Else in a virtual machine. */
bool os_has_containers(void);

/* Is it part of this kernel (by one of its symbols), or a module there to be loaded? */
bool os_kernel_has(const char *module, const char *symbol);

/* From which port on the kernel chooses those of outgoing connections. 0: unknown. */
int64_t os_first_chosen_port(void);

#endif
