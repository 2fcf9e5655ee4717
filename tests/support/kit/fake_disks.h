/*
 * fake_disks.h - the disks of a fake cluster's nodes, for the scripts of fault/disk.h: it reads what a
 * script is to do and answers as the real one does.
 *
 * What is not as at the start is marked on the fake cluster ("ballast", "read-only"), so that
 * fake_cluster_faults() tells it.
 * Owner: the test; fake_disks_begin() before each. Threads: any (a lock).
 */
#ifndef TESTS_FAKE_DISKS_H
#define TESTS_FAKE_DISKS_H

#include "fake_cluster.h"

enum { FAKE_DISKS = 8 };

struct fake_disk {
	int64_t used; /* without the ballast */
	int64_t ballast;
	int64_t unflushed;         /* part of `used` that a power cut takes away */
	bool is_readonly, refuses; /* to be remounted, to be changed */
	/* fail-log-dir: the link is there; the broker does not notice it */
	bool is_linked, ignores_link;
	/* slow-disk: its limit, 0: none; the kernel does not apply it */
	int64_t bps;
	bool ignores_limit;
	/* The limit ends with the process that was started then. */
	int64_t limited_start_ns;
	int cgroup_version;
	int files;
	char garbled[64]; /* "garble __cluster_metadata-0 1024" of the last one */
	char segment[64]; /* what there is to garble; "": nothing */
};

extern struct fake_disk fake_disk[FAKE_DISKS]; /* by node id */
extern int64_t fake_disks_size;

/* Every disk empty but for 10 MiB, and the fake cluster's helper answered from here. */
void fake_disks_begin(struct fake_cluster *f);

/* Whether the script was one of ours; for a test that answers others itself. */
bool fake_disks_answer(struct fake_cluster *f, const struct node *node,
		       const struct helper_job *job, int *out_exit_code,
		       struct strbuf *out);

/* Would the broker report its log directory as offline? */
bool fake_disks_link_is_noticed(int32_t node);

/* Answers commands in a node, from fake_disks_begin() on. */
fake_exec_fn fake_disks_exec;

#endif
