/* Connections to an engine that is watched: one that was given up is not waited for. */
#include "runner/cluster/engines.h"

#include "docker/containers.h"
#include "fake_engine.h"
#include "unit.h"

static struct fake_engine *engine;
static struct engine_pool pool;

static void set_up(void)
{
	struct err e = {0};

	(void)unsetenv("DOCKER_API_VERSION");
	engine = fake_engine_new();
	fake_engine_on(engine, "POST", "/containers/c1/stop",
		       &(struct fake_reply){.never = true});
	ck_assert_int_eq(pool_init(&pool, fake_engine_host(engine), &e), 0);
}

static void tear_down(void)
{
	pool_release(&pool);
	fake_engine_free(engine);
}

static struct engine *take(void)
{
	struct err e = {0};
	struct engine *en = pool_take(&pool, NULL, &e);

	ck_assert_msg(en != NULL, "%s", e.msg);
	return en;
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 30);

TEST(a_connection_is_used_again)
{
	struct engine *en = take();

	pool_put(&pool, en);
	ck_assert_ptr_eq(take(), en);
	pool_put(&pool, en);
}

TEST(calls_fail_once_the_engine_is_given_up)
{
	struct engine *en = take();
	struct err e = {0};

	pool_give_up(&pool, true);
	ck_assert_int_eq(container_stop(en, "c1", 30, &e), ENGINE_FAILED);
	ck_assert_int_eq(e.code, CODE_ENGINE_GONE);
	pool_put(&pool, en);
}

/* A report may be late: a repeated one is ignored until the engine has answered again. */
TEST(one_that_answers_is_given_up_no_longer)
{
	pool_give_up(&pool, true);
	pool_put(&pool, take());
	ck_assert(!atomic_load(&pool.given_up));
	pool_give_up(&pool, true);
	ck_assert(!atomic_load(&pool.given_up));
	pool_give_up(&pool, false);
	pool_give_up(&pool, true);
	ck_assert(atomic_load(&pool.given_up));
}

TEST(one_that_is_gone_stays_given_up)
{
	struct err e = {0};

	pool_put(&pool, take());
	pool_give_up(&pool, true);
	fake_engine_die(engine);
	ck_assert_ptr_null(pool_take(&pool, NULL, &e));
	ck_assert_int_eq(e.code, CODE_ENGINE_UNREACHABLE);
	ck_assert(atomic_load(&pool.given_up));
}
