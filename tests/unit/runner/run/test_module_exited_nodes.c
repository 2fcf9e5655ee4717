/* What a run does about nodes that have ended: before the first phase, and after the last one. */
#include "fake_cluster.h"
#include "runner/run/running.h"
#include "runner/run/services.h"
#include "unit.h"
#include "view_kit.h"

TEST(the_error_of_a_warm_up_names_the_node)
{
	struct fake_cluster *f = fake_cluster_new(3);
	struct service_watch w = {.cluster = fake_cluster(f), .plan = &(struct plan){0}};
	struct node_state s = fake_cluster_state(f, 2);
	struct err e = {0};

	ck_assert_int_eq(service_watch_check_nodes(&w, &e), 0);
	fake_cluster_log(f, 2, "[x] ERROR no disk\n[x] INFO shut down\n");
	s.state = PROCESS_EXITED;
	s.exit_code = 1;
	fake_cluster_set(f, 2, &s);
	ck_assert_int_eq(service_watch_check_nodes(&w, &e), -1);
	ck_assert_str_eq(
		e.msg,
		"before the first phase, node 2 (kafka2) ended with exit code 1; its log says: [x] ERROR no disk");

	s.state = PROCESS_RUNNING;
	s.restart_count = 4;
	fake_cluster_set(f, 2, &s);
	e = (struct err){0};
	(void)err_set(&e, CODE_NOT_WARM, "not warm");
	service_watch_add_restarts(&w, &e);
	ck_assert_ptr_nonnull(
		strstr(e.msg, "'kafka2' ended and was started again 4 times"));
	ck_assert_ptr_nonnull(strstr(e.msg, "not warm"));
	fake_cluster_free(f);
}

TEST(replicas_are_awaited_only_on_brokers_that_run)
{
	view_kit_begin();
	tell_broker(1, 10, 1);
	tell_partition(1, 1, 0, 1, "1");
	ck_assert(!replicas_wait_is_futile(&kit_view));
	tell_engine(2, 3, "die");
	ck_assert(!replicas_wait_is_futile(&kit_view));
	tell_partition(3, 1, 0, 1, "12");
	ck_assert(replicas_wait_is_futile(&kit_view));
	tell_engine(4, 3, "start");
	ck_assert(!replicas_wait_is_futile(&kit_view));
	view_kit_end();
}
