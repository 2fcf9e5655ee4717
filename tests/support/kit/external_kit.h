/*
 * external_kit.h - an external cluster "ours" of three fake nodes. Brokers are 1 to 3; voters are 1, 2 and the dedicated
 * controller 4. The user's commands only note their call, in a working folder of the test's own.
 *
 * Owner: the fixture. Threads: the test's; the nodes read `site_says`. Fails: the test.
 */
#ifndef TESTS_EXTERNAL_KIT_H
#define TESTS_EXTERNAL_KIT_H

#include "external/cluster/saved.h"
#include "fake_node.h"
#include "kafka/protocol/wire.h"
#include "runner/cluster/cluster_ops.h"
#include "runner/fault/journal.h"
#include "unit.h"

#define SITE_PROJECT "kafka.ours"

enum { SITE_BROKERS = 3, SITE_CONTROLLER = 4, SITE_ALWAYS = 1000000 };

extern struct site_says {
	const char *_Atomic cluster_id;
	/* of the quorum; 0: there is none */
	atomic_int leader;
	struct {
		atomic_bool is_fenced, is_unlisted, has_stopped_fetching;
		/* So many connections get no usable reply, which tells as little as a timeout, but at once. Each creates the
		 * file "tried". */
		atomic_int mute;
		/* gets an invalid reply; 0: none */
		atomic_int garbled_api;
		/* that is advertised for it */
		atomic_int port;
	} node[SITE_CONTROLLER + 1];
	atomic_bool lacks_pages, has_many_partitions, hides_topics, moves_coordinator;
	/* that are allowed on topics, as Kafka's bits */
	atomic_int operations;
	atomic_int cluster_error, find_error, list_error, delete_topic_error,
		delete_group_error;
	/* Of other users, or NULL. `raced_topic` appears just before kchaos creates it. */
	const char *_Atomic topic, *_Atomic group, *_Atomic raced_topic;
} site_says;

extern struct site {
	struct fake_node *nodes[SITE_BROKERS + 1];
	struct external_plan plan;
	struct cluster *cluster;
	struct journal *journal;
	struct err e;
	/* The cluster's clock: each sleep takes a second, and then calls `each_second`, if it is set. */
	int64_t now_ns;
	void (*each_second)(int second);
} site;

/* With SUITE(SITE_FIXTURE) each test begins with an open cluster and journal. */
#define SITE_FIXTURE .setup = site_begin, .teardown = site_end
void site_begin(void);
void site_end(void);
/* Opens the cluster anew, as another process would. */
void site_open(void);
/* Replaces a command, or with NULL removes it, and opens the cluster anew. */
void site_command(enum node_command which, const char *script);
void site_mood(int32_t id, enum fake_mood mood);
const struct node *site_node(int32_t id);

/* The calls of commands and the requests for changes so far: "stop 2;start 2;create a;delete a;delete group g;". */
const char *site_changes(void);

#define SITE_OK(call) ck_assert_msg((call) == 0, "%s", site.e.msg)
/* Checks and clears site.e. */
#define SITE_FAILS(call, want, text)                                                   \
	do {                                                                           \
		ck_assert_int_eq(call, -1);                                            \
		ck_assert_msg(site.e.code == (want) && strstr(site.e.msg, text), "%s", \
			      site.e.msg);                                             \
		site.e = (struct err){0};                                              \
	} while (0)

#endif
