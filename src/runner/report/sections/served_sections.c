/* served_sections.c - how well the workloads were served: by phase if they have a schedule, else their throughput. */
#include "base/mem.h"
#include "model/plan/joined_batches.h"
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/workload_story.h"

#include "runner/analyse/findings/phase_name.h"

#include <inttypes.h>

enum { WORKLOADS_SIDE_BY_SIDE = 12 };

/* A word for each workload and phase. */
static void availability_add_states(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	char align[WORKLOADS_SIDE_BY_SIDE + 2] = "";
	struct table t = {.align = align};

	if (r->is_narrow || plan->n_workloads == 0 ||
	    plan->n_workloads > WORKLOADS_SIDE_BY_SIDE)
		return;
	memset(align, 'l', plan->n_workloads + 1);
	TABLE_TITLES(r, &t, MSG_PAGE_PHASE);
	for (size_t i = 0; i < plan->n_workloads; i++)
		TABLE_ADD(&t, plan->workloads[i].name);
	for (size_t k = 0; k < plan->n_phases; k++) {
		*GROW(t.cells, t.len) = phase_title_text(plan, k, r->lang);
		for (size_t i = 0; i < plan->n_workloads; i++) {
			enum availability state = availability_in_phase(r->f, i, k).state;

			TABLE_ADD(&t, state == AVAILABILITY_UNSCHEDULED
					      ? "-"
					      : phrase_template(availability_name(state),
								r->lang));
		}
	}
	report_add_table(r, &t, phrase_template(MSG_PAGE_STATES, r->lang), true);
}

static void availability_add_phases(const struct report *r, size_t workload,
				    const char *caption)
{
	const struct workload_finding *w = &r->f->workloads[workload];
	struct table t = load_table(MSG_T_PHASE, r->is_narrow,
				    has_expected_outages(r->f, workload), r->lang);

	load_rows_add(&t, r->f, workload, r->is_narrow, r->lang);
	report_add_table(r, &t, caption, true);
	tree_open(r->tree);
	for (size_t i = 0; i < r->f->run->header.plan.n_phases; i++)
		if (w->phases[i].expected && w->phases[i].expected->difference.en)
			(void)tree_add(
				r->tree, BLOCK_PARAGRAPH, "%s",
				message_in(&w->phases[i].expected->difference, r->lang));
	report_add(r, sentences_of(sentence_availability(r->f, workload, -1)), STYLE_BAD);
	report_add(r, story_end_to_end(r->f, workload), STYLE_BAD);
	report_add(r, story_clients(r->f, workload), STYLE_BAD);
	tree_close(r->tree);
}

void section_availability(const struct report *r)
{
	size_t n = 0;

	availability_add_states(r);
	for (size_t i = 0; i < r->f->run->header.plan.n_workloads; i++) {
		const struct workload_finding *w = &r->f->workloads[i];
		struct message title;

		if (w->perf)
			continue;
		if (r->is_narrow && n++ == 0)
			report_add_phrase(r, MSG_PAGE_NARROW_HELP);
		title = sentence_workload(r->f, i);
		if (w->measurable) {
			availability_add_phases(r, i, message_in(&title, r->lang));
		} else {
			(void)tree_add(r->tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s") ": %s",
				       message_in(&title, r->lang),
				       phrase_template(MSG_PAGE_NOT_MEASURED, r->lang));
			report_add(r, story_clients(r->f, i), STYLE_BAD);
		}
	}
}

/* The words and the order of kafka-producer-perf-test's last line, so that both can be laid side by side. */
static void throughput_add_tool_line(const struct report *r,
				     const struct workload_plan *w,
				     const struct perf_finding *b)
{
	const struct hist *h = b->latency;
	double ms = (double)NS_PER_MS,
	       avg = h->count ? h->sum_ns / (double)h->count / ms : 0;
	struct strbuf line = STRBUF_INIT;

	strbuf_addf(
		&line,
		"%" PRIu64
		" records sent, %.1f records/sec (%.2f MB/sec), %.2f ms avg latency, %.2f ms max latency",
		b->acked, b->per_s, workload_mib_per_s(w, b->per_s), avg,
		(double)h->max_ns / ms);
	if (h->count > 0)
		strbuf_addf(&line,
			    ", %.0f ms 50th, %.0f ms 95th, %.0f ms 99th, %.0f ms 99.9th.",
			    hist_percentile_ms(h, 5000), hist_percentile_ms(h, 9500),
			    hist_percentile_ms(h, 9900), hist_percentile_ms(h, 9990));
	(void)tree_add(r->tree, BLOCK_PARAGRAPH, CODE_TEXT("%s"), strbuf_text(&line));
	strbuf_release(&line);
}

/* How fast the records were read back, and where they lie. */
static struct sentences story_stored(const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	struct sentences all = {0};

	if (f->read_back_ns > 0 && f->read_back > 0)
		sentences_add(
			&all, 0,
			MESSAGE(PAGE_READ_BACK_RATE, f->read_back,
				message_duration(f->read_back_ns),
				message_textf("%.0f", (double)f->read_back /
							      ns_to_s(f->read_back_ns))));
	sentences_add(&all, 0, sentence_disks(f));
	if (f->replicas.len > 0 && f->replicas.same == f->replicas.len &&
	    plan->n_topics == 1)
		sentences_add(&all, 0,
			      MESSAGE(A_ON_ALL, plan->topics[0].name,
				      message_textf("%d", plan->topics[0].replication)));
	return all;
}

/* None: they had the size that the scenario names. */
static struct message sentence_joined_batches(const struct findings *f, size_t workload)
{
	const struct run_header *h = &f->run->header;
	const struct workload_plan *w = &h->plan.workloads[workload];
	int64_t bytes = workload_joined_batch_bytes(&h->plan, &h->topology, w);

	return bytes ? MESSAGE(LOAD_TEST_JOINED, bytes,
			       params_text(&w->config, "batch.size", ""))
		     : MESSAGE_NONE;
}

static void throughput_add_rates(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;

	for (size_t i = 0, n = 0; i < plan->n_workloads && n < SCREEN_WORKLOADS; i++) {
		struct message line = sentence_load_rate(r->f, i), joined;

		if (!line.en)
			continue;
		line = MESSAGE(STORY_WHY, plan->workloads[i].name, line);
		message_append(&line, "; ", sentence_load_latency(r->f, i));
		joined = sentence_joined_batches(r->f, i);
		if (joined.en)
			message_append(&line, "; ", joined);
		report_add_paragraph(r, line, STYLE_NONE);
		n++;
	}
}

void section_throughput(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	size_t n = 0;

	if (r->detail == DETAIL_SCREEN) {
		throughput_add_rates(r);
		return;
	}
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct perf_finding *b = r->f->workloads[i].perf;
		struct message title;

		if (!b)
			continue;
		if (n++ == 0)
			report_add_phrase(r, MSG_PAGE_THROUGHPUT_HELP);
		title = sentence_workload(r->f, i);
		(void)tree_add(r->tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s"),
			       message_in(&title, r->lang));
		tree_open(r->tree);
		if (b->from_ns != NEVER)
			throughput_add_tool_line(r, &plan->workloads[i], b);
		report_add(r, story_throughput(r->f, i, true), STYLE_BAD);
		report_add(r, sentences_of(sentence_joined_batches(r->f, i)), STYLE_BAD);
		tree_close(r->tree);
	}
	if (n)
		report_add(r, story_stored(r->f), STYLE_BAD);
}
