#include "runner/load/drivers/rate_stats.h"

#include "base/mem.h"

void rate_stats_begin(struct rate_stats *p, struct stream *intervals,
		      struct stream *latencies, int64_t now_ns)
{
	*p = (struct rate_stats){.intervals = intervals, .latencies = latencies};
	p->now.from_ns = now_ns;
	p->hist = xcalloc(1, sizeof(*p->hist));
}

void rate_stats_release(struct rate_stats *p)
{
	free(p->hist);
	p->hist = NULL;
}

static void write_latencies(struct rate_stats *p)
{
	for (uint32_t i = 0; i < HIST_BUCKETS; i++) {
		struct perf_latency row = {
			.interval = p->n, .bucket = i, .count = p->hist->bucket[i]};

		if (row.count > 0)
			stream_latency(p->latencies, &row);
	}
}

void rate_stats_end(struct rate_stats *p, int64_t now_ns)
{
	p->now.to_ns = now_ns;
	p->now.latency_sum_us = (int64_t)(p->hist->sum_ns / (double)NS_PER_US);
	p->now.latency_max_ns = p->hist->count ? p->hist->max_ns : 0;
	write_latencies(p);
	stream_interval(p->intervals, &p->now);
	p->n++;
}

void rate_stats_next(struct rate_stats *p, int64_t now_ns)
{
	rate_stats_end(p, now_ns);
	p->now = (struct perf_interval){.from_ns = now_ns};
	*p->hist = (struct hist){0};
}

void rate_stats_add(struct rate_stats *p, enum outcome outcome, int64_t latency_ns)
{
	switch (outcome) {
	case OUTCOME_ACKED:
		p->now.acked++;
		hist_add(p->hist, latency_ns);
		return;
	case OUTCOME_REJECTED: p->now.rejected++; return;
	case OUTCOME_UNKNOWN: break;
	}
	p->now.unknown++;
}
