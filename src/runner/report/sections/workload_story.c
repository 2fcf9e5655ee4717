#include "runner/report/sections/workload_story.h"

#include "base/format.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/workloads/group.h"
#include "runner/report/sections/outage_story.h"

/* ---- availability ---- */

struct message sentence_reason(enum reason r)
{
	return message_pair(reason_name_in(r, LANG_EN), reason_name_in(r, LANG_RU));
}

struct message sentence_silence(struct message brokers, struct message length,
				int64_t total_ns, const char *whom)
{
	struct message m = MESSAGE(STORY_SILENT, brokers, length);

	return total_ns
		       ? MESSAGE(STORY_NONE_ANSWERED, m, message_duration(total_ns), whom)
		       : MESSAGE(STORY_OTHERS_ANSWERED, m);
}

struct message sentence_lesser_setbacks(const struct findings *f,
					const struct setbacks *s)
{
	const struct window *w = s->silence.window;
	struct message m;

	if (s->nothing_to_read.to_ns > s->nothing_to_read.from_ns)
		return MESSAGE(STORY_NOTHING_TO_READ,
			       message_at(s->nothing_to_read.from_ns - f->begin_ns),
			       message_at(s->nothing_to_read.to_ns - f->begin_ns));
	if (!w)
		return MESSAGE_NONE;
	m = sentence_silence(
		findings_target(f, w->workload, w->partition),
		message_outage(s->silence.ns, s->silence.bar_ns, OUTAGE_WITH_BAR),
		s->all_silent_ns, f->run->header.plan.workloads[w->workload].name);
	message_append(&m, "", MESSAGE(ABOUT, sentence_main_reason(w)));
	return m;
}

struct message sentence_availability(const struct findings *f, size_t workload, int phase)
{
	const struct workload_finding *w = &f->workloads[workload];
	const struct scheduled_load *d = phase < 0 ? &w->run : &w->phases[phase];
	struct message m = message_textf("%s (%s)",
					 f->run->header.plan.workloads[workload].name,
					 operation_name(w->operation));
	const struct span within = phase < 0 ? (struct span){f->begin_ns, f->end_ns}
					     : (struct span){f->phases[phase].begin_ns,
							     f->phases[phase].end_ns};
	struct setbacks s = {0};
	struct message lesser;

	setbacks_add(&s, f, workload, within);
	message_append(
		&m, ": ",
		d->due ? MESSAGE(STORY_SERVED,
				 message_units("%s", format_share((char[32]){0}, 32,
								  d->served, d->due, 2)),
				 d->due)
		       : MESSAGE_PLAIN(STORY_NOTHING_DUE));
	if (s.outage.window) {
		struct longest whole = setbacks_whole(f, &s, within);
		struct message length = message_outage_part(&s.outage, &whole);
		struct message why = sentence_main_reason(s.outage.window);

		message_append(&m, "; ",
			       s.outage.window->outage.open
				       ? MESSAGE(STORY_LONGEST_OPEN, length, why)
				       : MESSAGE(STORY_LONGEST, length, why));
	} else if (phase < 0 && d->due && !s.silence.window && !span_ns(w->unrecorded)) {
		message_append(&m, ", ", MESSAGE_PLAIN(STORY_NO_OUTAGE));
	}
	lesser = sentence_lesser_setbacks(f, &s);
	if (lesser.en)
		message_append(&m, "; ", lesser);
	return m;
}

struct message sentence_reason_shares(const struct window *w)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (unsigned r = 0; r < REASON_COUNT; r++) {
		if (w->why.ns[r] <= 0)
			continue;
		message_append(&all, ", ", sentence_reason((enum reason)r));
		message_append(&all, " ", message_duration(w->why.ns[r]));
		n++;
	}
	if (n > 1)
		return MESSAGE(STORY_REASON_SHARES, all);
	return MESSAGE_NONE;
}

struct message sentence_targets(const struct findings *f, const struct outage_sum *sum,
				size_t most)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < sum->targets.len && i < most; i++)
		message_append(
			&all, ", ",
			findings_target(f, sum->longest->workload, sum->targets.id[i]));
	return sum->targets.len > most ? MESSAGE(STORY_MORE, all, sum->targets.len - most)
				       : all;
}

/* ---- its clients ---- */

struct message sentence_workload(const struct findings *f, size_t workload)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct message m = message_textf(
		"%s %s", operation_name(f->workloads[workload].operation), w->name);
	struct message about = w->topic[0] ? message_text(w->topic) : MESSAGE_NONE;

	if (w->client)
		message_append(&about, ", ", MESSAGE(WORKLOAD_CLIENT, w->client));
	for (size_t i = 0; i < w->bootstrap_nodes.len; i++) {
		struct message node = sentence_node(f, w->bootstrap_nodes.id[i]);

		message_append(&about, i ? " " : ", ",
			       i ? node : MESSAGE(WORKLOAD_BOOTSTRAP, node));
	}
	if (w->kind == WORKLOAD_REQUEST)
		message_append(&about, ", ",
			       MESSAGE(WORKLOAD_EVERY, message_duration(w->every_ns),
				       message_duration(w->timeout_ns)));
	if (w->kind == WORKLOAD_PRODUCE) {
		message_append(&about, ", ",
			       message_textf("acks=%s", acks_name(w->acks)));
		if (w->idempotent)
			message_append(&about, ", ", MESSAGE_PLAIN(WORKLOAD_IDEMPOTENT));
		message_append(
			&about, ", ",
			!workload_has_due_times(w)
				? MESSAGE(WORKLOAD_RECORDS, w->records,
					  message_units("%s", BYTES_TEXT(w->value_bytes)))
				: MESSAGE(PER_SECOND,
					  message_units("%g",
							(double)w->rate_mps / 1000)));
	}
	if (workload_has_due_times(w))
		message_append(
			&about, "; ",
			MESSAGE(WORKLOAD_LATE, message_duration(w->late_after_ns)));
	message_append(&m, "", MESSAGE(ABOUT, about));
	return m;
}

struct message sentence_stale_responses(const struct workload_plan *w,
					const struct scheduled_load *d)
{
	struct message m = d->stale ? MESSAGE(STALE_ANSWERS, d->stale, w->name)
				    : MESSAGE_NONE;

	if (d->stale && w->fresh)
		message_append(&m, " ", MESSAGE_PLAIN(STALE_IS_MISSING));
	return m;
}

/* With the settings that decide how a group fails. */
static struct message sentence_group(const struct workload_plan *w,
				     const struct scheduled_load *d)
{
	static const char *const keys[] = {"group.protocol",
					   "partition.assignment.strategy"};
	struct message settings = MESSAGE_NONE;

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (params_text(&w->config, keys[i], NULL))
			message_append(
				&settings, ", ",
				message_textf("%s %s", keys[i],
					      params_text(&w->config, keys[i], "")));
	if (params_text(&w->config, "group.instance.id", NULL))
		message_append(&settings, ", ", MESSAGE_PLAIN(GROUP_STATIC));
	return MESSAGE(GROUP_COUNTS, w->group, message_textf("%d", w->members),
		       settings.en ? MESSAGE(ABOUT, settings) : message_text(""),
		       d->rebalances, d->redelivered);
}

static struct message loss_word(const struct client_loss *l)
{
	return *l->how == 'k'   ? MESSAGE_PLAIN(CLIENT_KILLED)
	       : *l->how == 's' ? MESSAGE_PLAIN(CLIENT_STOPPED)
				: MESSAGE_PLAIN(CLIENT_PAUSED);
}

/* "client 1 killed at +10.12 s: partitions 2,5 unread for 45.20 s, 31 records delivered again" */
static struct message sentence_client_loss(const struct findings *f,
					   const struct client_loss *l)
{
	struct message m = MESSAGE(CLIENT_LOST, message_textf("%d", l->member),
				   loss_word(l), message_at(l->at_ns - f->begin_ns));
	SCOPED(strbuf_release) struct strbuf partitions = STRBUF_INIT;

	ids_text(&l->partitions, &partitions);
	message_append(
		&m, ": ",
		l->partitions.len
			? MESSAGE(CLIENT_HAD, l->partitions.len, strbuf_text(&partitions),
				  l->unread_ns == NEVER
					  ? MESSAGE_PLAIN(NOT_READ_AGAIN)
					  : MESSAGE(UNREAD_FOR,
						    message_duration(l->unread_ns)),
				  l->again)
			: MESSAGE_PLAIN(CLIENT_HAD_NONE));
	return m;
}

struct sentences story_clients(const struct findings *f, size_t workload)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const struct scheduled_load *d = &f->workloads[workload].run;
	struct sentences all = sentences_of(sentence_stale_responses(w, d));
	struct client_losses losses = client_losses_find(f, workload);

	if (w->kind == WORKLOAD_CONSUME && w->group)
		sentences_add(&all, 0, sentence_group(w, d));
	for (size_t i = 0; i < losses.len; i++)
		sentences_add(&all, SENTENCE_DETAIL,
			      sentence_client_loss(f, &losses.at[i]));
	client_losses_free(&losses);
	return all;
}

/* ---- latency and throughput ---- */

struct sentences story_end_to_end(const struct findings *f, size_t workload)
{
	const struct plan *plan = &f->run->header.plan;
	const struct workload_finding *w = &f->workloads[workload];
	const struct hist *h = w->run.end_to_end;
	struct sentences all = {0};

	if (!h || !h->count)
		return all;
	sentences_add(&all, 0,
		      MESSAGE(END_TO_END, message_duration(hist_percentile(h, 5000)),
			      message_duration(hist_percentile(h, 9900)),
			      message_duration(h->max_ns)));
	for (size_t i = 0; plan->n_phases > 1 && i < plan->n_phases; i++) {
		h = w->phases[i].end_to_end;
		if (h->count)
			sentences_add(&all, SENTENCE_DETAIL,
				      MESSAGE(END_TO_END_PHASE,
					      message_phase_name(&plan->phases[i]),
					      message_duration(hist_percentile(h, 5000)),
					      message_duration(hist_percentile(h, 9900)),
					      message_duration(h->max_ns)));
	}
	return all;
}

struct message sentence_latency(enum msg_id id, struct message first,
				const struct hist *h)
{
	return MESSAGE_OF(id, first, message_duration(hist_percentile(h, 5000)),
			  message_duration(hist_percentile(h, 9500)),
			  message_duration(hist_percentile(h, 9900)),
			  message_duration(hist_percentile(h, 9990)),
			  message_duration(hist_percentile(h, 10000)), h->count);
}

struct message sentence_load_rate(const struct findings *f, size_t workload)
{
	const struct perf_finding *b = f->workloads[workload].perf;

	if (!b || b->from_ns == NEVER || b->acked == 0 || !b->latency ||
	    !b->latency->count)
		return MESSAGE_NONE;
	return MESSAGE(
		LOAD_TEST_RATE, message_textf("%.0f", b->per_s),
		message_units("%.2f",
			      workload_mib_per_s(&f->run->header.plan.workloads[workload],
						 b->per_s)));
}

struct message sentence_load_latency(const struct findings *f, size_t workload)
{
	const struct perf_finding *b = f->workloads[workload].perf;
	struct message m = MESSAGE(LOAD_TEST_LATENCY,
				   message_duration(hist_percentile(b->latency, 5000)),
				   message_duration(hist_percentile(b->latency, 9900)),
				   message_duration(hist_percentile(b->latency, 10000)));

	if (b->generator_bound)
		return MESSAGE(LOAD_TEST_LIMITED, m);
	return b->full_ns > 0 ? MESSAGE(LOAD_TEST_QUEUED, m) : m;
}

struct sentences story_throughput(const struct findings *f, size_t workload,
				  bool with_latency)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const struct perf_finding *b = f->workloads[workload].perf;
	struct sentences all;

	if (b->from_ns == NEVER)
		return sentences_of(MESSAGE(BULK_NOT_BEGUN, w->name));
	if (b->acked == 0)
		return sentences_of(MESSAGE(BULK_NO_ACK, w->name, b->sent));
	all = sentences_of(MESSAGE(
		BULK_LINE, w->name, b->acked, message_duration(b->to_ns - b->from_ns),
		message_textf("%.0f", b->per_s),
		message_units("%.2f", workload_mib_per_s(w, b->per_s)),
		message_textf("%.0f", b->peak_per_s),
		message_units("%.2f", workload_mib_per_s(w, b->peak_per_s)),
		message_at(b->peak_ns - f->begin_ns)));
	if (b->rejected + b->unknown)
		sentences_add(&all, 0, MESSAGE(BULK_FAILED, b->rejected + b->unknown));
	if (with_latency && b->latency && b->latency->count)
		sentences_add(
			&all, 0,
			sentence_latency(
				MSG_BULK_LATENCY,
				message_duration((int64_t)(b->latency->sum_ns /
							   (double)b->latency->count)),
				b->latency));
	if (b->generator_bound)
		sentences_add(&all, SENTENCE_BAD, MESSAGE_PLAIN(BULK_GENERATOR));
	else if (b->to_ns > b->from_ns)
		sentences_add(
			&all, 0,
			MESSAGE(BULK_FULL,
				message_textf("%.0f",
					      100 * (double)b->full_ns /
						      (double)(b->to_ns - b->from_ns))));
	return all;
}
