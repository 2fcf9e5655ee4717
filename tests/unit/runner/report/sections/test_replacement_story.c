/* What the reports say about a Kafka that was replaced. */
#include "runner/report/sections/replacement_story.h"

#include "unit.h"

static struct replacement done;
static struct sentences told;

static void set_up(void)
{
	done = (struct replacement){.nodes = 3};
	told = (struct sentences){0};
	replacement_add(&done, REPLACED_BROKER, "kafka", "wurstmeister/kafka", NULL);
	replacement_add(&done, REPLACED_REMOVED, "zookeeper", NULL, NULL);
	replacement_add(&done, REPLACED_SETTING_RAISED, "min.insync.replicas", "1", "2");
	replacement_add(&done, REPLACED_NEEDS_ZOOKEEPER, "registry", NULL, NULL);
}

static void tear_down(void)
{
	sentences_release(&told);
	replacement_release(&done);
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(the_first_sentence_says_what_the_result_is_about)
{
	told = story_replacement(&done, "apache/kafka:3.9.1", false);
	ck_assert_uint_eq(told.len, 3);
	ck_assert_str_eq(
		told.at[0].text.en,
		"3 KRaft nodes of apache/kafka:3.9.1 instead of kafka (wurstmeister/kafka), without zookeeper: "
		"the result is about the application on such a cluster, not about the file's own Kafka");
	ck_assert_str_eq(told.at[1].text.ru,
			 "повышены настройки: min.insync.replicas с 1 до 2");
}

TEST(the_short_form_keeps_raised_topics_and_what_does_not_work)
{
	static const char *const topics[] = {"a", "b", "c", "d", "e"};

	for (size_t i = 0; i < ARRAY_LEN(topics); i++)
		replacement_add(&done, REPLACED_TOPIC_RAISED, topics[i], "1", "3");
	told = story_replacement(&done, "image", true);
	ck_assert_uint_eq(told.len, 3);
	ck_assert_ptr_nonnull(strstr(told.at[1].text.en, "c from 1 to 3 and 2 more"));
	ck_assert_ptr_nonnull(strstr(told.at[2].text.en, "registry"));
	ck_assert_uint_eq(told.at[2].flags, SENTENCE_BAD);
}

TEST(the_files_own_cluster_has_no_sentence)
{
	replacement_release(&done);
	replacement_add(&done, REPLACED_SETUP, "setup", NULL, NULL);
	told = story_replacement(&done, "image", false);
	ck_assert_uint_eq(told.len, 0);
}
