/* What a phase with `wait_for_programs` waits for. */
#include "model/run/watched.h"

#include "unit.h"

#define WRITTEN(n)                                                                  \
	(&(struct watched){.topics = &(struct watched_topic){.name = (char[]){"t"}, \
							     .written = (n)},       \
			   .n_topics = 1})
#define READ_BY(n)                                                                  \
	(&(struct watched){.groups = &(struct watched_group){.name = (char[]){"g"}, \
							     .members = (n)},       \
			   .n_groups = 1})

static bool is_named(char *name)
{
	bool is = name != NULL;

	free(name);
	return is;
}

TEST(a_topic_is_awaited_if_it_was_being_written)
{
	ck_assert(is_named(watched_idle_topic(&(struct watched_course){
		WRITTEN(1), WRITTEN(5), WRITTEN(9), WRITTEN(9)})));
	ck_assert(!is_named(watched_idle_topic(&(struct watched_course){
		WRITTEN(1), WRITTEN(5), WRITTEN(9), WRITTEN(10)})));
	ck_assert(!is_named(watched_idle_topic(&(struct watched_course){
		WRITTEN(5), WRITTEN(5), WRITTEN(5), WRITTEN(5)})));
}

TEST(a_group_is_awaited_if_it_had_a_member)
{
	ck_assert(is_named(watched_idle_group(
		&(struct watched_course){NULL, READ_BY(1), READ_BY(0), READ_BY(0)})));
	ck_assert(!is_named(watched_idle_group(
		&(struct watched_course){NULL, READ_BY(1), READ_BY(0), READ_BY(1)})));
	ck_assert(!is_named(watched_idle_group(
		&(struct watched_course){NULL, READ_BY(0), READ_BY(0), READ_BY(0)})));
}
