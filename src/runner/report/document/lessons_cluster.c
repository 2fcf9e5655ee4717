/* lessons_cluster.c - conclusions beyond kchaos' own clients. */
#include "runner/analyse/coverage/coverage.h"
#include "runner/report/document/answers.h"
#include "runner/report/sections/whole_cluster.h"

enum { STALLS_TOLD = 4 };

/* The other observations have those that came back. */
static void lesson_of_stalls(struct writer *w)
{
	size_t n = 0;

	for (struct subject s = {0}; n < STALLS_TOLD && subject_next_watched(w->f, &s);) {
		struct subject_outage longest = subject_longest_outage(w->f, &s);

		if (!s.is_active || !s.is_measured || !longest.ns ||
		    s.comeback == COMEBACK_YES)
			continue;
		w_say(w, MESSAGE_OF(s.kind == SUBJECT_GROUP ? MSG_C_GROUP_STALLED
							    : MSG_C_TOPIC_STALLED,
				    message_code(s.watch->name),
				    message_duration(longest.ns),
				    s.comeback == COMEBACK_NO
					    ? MESSAGE_PLAIN(C_NOT_RECOVERED)
					    : MESSAGE_EMPTY));
		n++;
	}
	w_said_item(w);
}

static void lesson_of_exits(struct writer *w)
{
	struct message_list all = {0};

	for (size_t i = 0; i < w->f->n_exits; i++) {
		const struct exit_finding *x = &w->f->exits[i];
		struct message name = x->program ? message_text(x->program)
						 : sentence_node(w->f, x->node);

		if (w_first_time(w, "exit of %s", name.en))
			message_list_add(&all, name);
	}
	if (all.len)
		w_item(w, MESSAGE(C_EXITED, message_list_and(&all)));
}

static void lesson_say_partitions(struct writer *w, enum partition_state state,
				  enum partition_state worse, enum msg_id sentence)
{
	struct partition_sum sum = lasting_partition_sum(&w->f->partition_outages, state,
							 worse);

	if (sum.partitions)
		w_say(w, MESSAGE_OF(sentence, sum.partitions,
				    message_of_names(&sum.topics)));
	text_list_release(&sum.topics);
}

static void lesson_of_unchecked(struct writer *w)
{
	struct message unchecked = coverage_unchecked(w->f, SIZE_MAX);
	const char *told = w->loaded->v.summary.unchecked.en;

	/* An application has the whole account, and the sentence of a verdict may have a short one. */
	if (unchecked.en && !(told && strstr(w->loaded->v.sentence.en, told)) &&
	    !subject_of_capture(w->f).application)
		w_item(w, MESSAGE(C_NOT_CHECKED, unchecked));
}

void lessons_of_whole_cluster(struct writer *w)
{
	lesson_of_stalls(w);
	lesson_of_exits(w);
	/* The details have the rest. */
	if (w->is_verbose)
		return;
	if (w_first_time(w, "partitions out")) {
		lesson_say_partitions(w, PARTITION_OFFLINE, PARTITION_STATES,
				      MSG_C_OFFLINE);
		lesson_say_partitions(w, PARTITION_REFUSING, PARTITION_OFFLINE,
				      MSG_C_REFUSING);
	}
	w_said_item(w);
	if (w->f->design.n_weaknesses)
		w_item(w, MESSAGE(C_WEAK, cluster_design_mistakes(&w->f->design)));
	lesson_of_unchecked(w);
}
