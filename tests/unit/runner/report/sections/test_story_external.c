/* What the story says about the nodes of an external cluster. */
#include "runner/report/sections/story_lines.h"

#include "unit.h"

enum { END_S = 60 };

static char name[] = "kafka1", servers[] = "kafka1:9092", restart[] = "restart";
static struct node node;
static struct run run;
static struct node_span spans[32];
static struct findings findings;
static struct story story;

static void set_up(void)
{
	node = (struct node){.id = 1, .name = name, .roles = ROLE_BROKER};
	run = (struct run){
		.header.topology = {.nodes = &node, .len = 1, .servers = servers}};
	findings = (struct findings){
		.run = &run, .end_ns = END_S * NS_PER_S, .node_spans = spans};
	story = (struct story){0};
}

static void tear_down(void)
{
	story_release(&story);
}

SUITE(.setup = set_up, .teardown = tear_down);

/* The node is in `state` from the end of the last span until `to_s`. */
static struct node_span *until(int64_t to_s, enum node_condition state)
{
	size_t i = findings.n_node_spans++;

	spans[i] = (struct node_span){.from_ns = i ? spans[i - 1].to_ns : 0,
				      .to_ns = to_s * NS_PER_S,
				      .state = state};
	return &spans[i];
}

static void assert_only_line(int64_t at_s, const char *text)
{
	story_add_external_nodes(&story, &findings);
	ck_assert_uint_eq(story.len, 1);
	ck_assert_str_eq(story.lines[0].what.en, text);
	ck_assert_int_eq(story.lines[0].at_ns, at_s * NS_PER_S);
}

TEST(a_new_broker_that_responds_at_once_has_only_joined)
{
	until(10, NODE_UNKNOWN);
	until(END_S, NODE_UP);
	assert_only_line(10, "kafka1 joined the cluster");
}

TEST(a_new_broker_has_not_stopped_responding_before_its_first_response)
{
	until(10, NODE_UNKNOWN);
	until(14, NODE_UNRESPONSIVE);
	until(END_S, NODE_UP);
	assert_only_line(10,
			 "kafka1 joined the cluster, and first responded 4.00 s later");
}

TEST(a_new_broker_may_never_respond)
{
	until(10, NODE_UNKNOWN);
	until(END_S, NODE_UNRESPONSIVE);
	assert_only_line(10, "kafka1 joined the cluster, but never responded");
}

TEST(a_broker_that_has_responded_can_stop_and_return)
{
	until(10, NODE_UP);
	until(14, NODE_UNRESPONSIVE);
	until(END_S, NODE_UP);
	assert_only_line(10, "kafka1 stopped responding, for 4.00 s");
}

TEST(a_broker_may_stay_away)
{
	until(10, NODE_UP);
	until(END_S, NODE_UNRESPONSIVE);
	assert_only_line(10, "kafka1 stopped responding, and did not return");
}

TEST(after_an_action_only_the_return_is_news)
{
	until(10, NODE_UP);
	until(14, NODE_UNRESPONSIVE)->by = restart;
	until(END_S, NODE_UP);
	assert_only_line(14, "kafka1 responded again");
}

TEST(the_silence_of_a_dedicated_controller_proves_no_restart)
{
	node.roles = ROLE_CONTROLLER;
	until(10, NODE_UP);
	until(14, NODE_UNRESPONSIVE);
	until(END_S, NODE_UP);
	assert_only_line(
		END_S,
		"no broker has gone away until the end, so no restart was measured");
}

TEST(absences_after_the_ninth_are_counted)
{
	for (int64_t at_s = 1; at_s < 22; at_s += 2) {
		until(at_s, NODE_UP);
		until(at_s + 1, NODE_UNRESPONSIVE);
	}
	until(END_S, NODE_UP);
	story_add_external_nodes(&story, &findings);
	ck_assert_uint_eq(story.len, 10);
	ck_assert_str_eq(story.lines[9].what.en,
			 "the timeline has 2 more absences of nodes");
}
