#include "runner/load/topic_scan.h"

#include "base/mem.h"
#include "model/kafka/kafka_error.h"

enum { SCAN_POLL_MS = 50, SCAN_ASK_MS = 5000 };

/* Without any record for this long, a partition is given up. */
#define SCAN_STALL_NS (10 * NS_PER_S)

struct scanned_partition {
	int64_t start, next;
	/* the high watermark when this reading began */
	int64_t until;
	/* why records were skipped; 0: none were */
	int error;
};

struct topic_scan {
	const struct topology *cluster;
	const struct clock *clock;
	/* only its name and partitions */
	struct topic_plan topic;
	bool is_committed_only;
	struct kconsumer *client;
	struct scanned_partition *at;
	const struct topic_scan_job *job;
	int64_t moved_ns;
};

struct topic_scan *topic_scan_new(const struct topology *cluster,
				  const struct clock *clock, const char *topic,
				  bool is_committed_only)
{
	struct topic_scan *s = xcalloc(1, sizeof(*s));

	*s = (struct topic_scan){.cluster = cluster,
				 .clock = clock,
				 .topic = {.name = xstrdup(topic)},
				 .is_committed_only = is_committed_only};
	return s;
}

void topic_scan_free(struct topic_scan *s)
{
	if (!s)
		return;
	kconsumer_free(s->client);
	free(s->topic.name);
	free(s->at);
	free(s);
}

int topic_scan_partitions(const struct topic_scan *s)
{
	return s->topic.partitions;
}

int64_t topic_scan_start(const struct topic_scan *s, int32_t partition)
{
	return partition >= 0 && partition < s->topic.partitions ? s->at[partition].start
								 : -1;
}

int64_t topic_scan_end(const struct topic_scan *s, int32_t partition)
{
	return s->at[partition].next;
}

/* ---- where to read ---- */

static int scan_connect(struct topic_scan *s, struct err *e)
{
	struct params config = {0};
	struct kconsumer_params p = {.cluster = s->cluster,
				     .topic = s->topic.name,
				     .is_reader = true,
				     .config = &config};

	params_set(&config, "isolation.level",
		   s->is_committed_only ? "read_committed" : "read_uncommitted", 0);
	s->client = kconsumer_new(&p, e);
	params_release(&config);
	return s->client ? 0 : -1;
}

static int scan_no_leader(const struct topic_scan *s, int partition, struct err *e)
{
	return err_set(e, CODE_NOT_READ, "no leader of %s/%d reports its offsets",
		       s->topic.name, partition);
}

/* Begins to read the partitions that are new. */
static int scan_add_partitions(struct topic_scan *s, int n, struct err *e)
{
	int64_t *starts = xcalloc((size_t)n, sizeof(*starts));
	int rc = 0;

	kconsumer_ask_offsets(s->client, n, KTIME_BEGIN, SCAN_ASK_MS, starts);
	s->at = xrealloc(s->at, (size_t)n, sizeof(*s->at));
	for (int p = s->topic.partitions; p < n && rc == 0; p++) {
		s->at[p] = (struct scanned_partition){.start = starts[p],
						      .next = starts[p]};
		rc = starts[p] < 0 ? scan_no_leader(s, p, e)
				   : kconsumer_assign(s->client, p, starts[p], e);
		s->topic.partitions += rc == 0;
	}
	free(starts);
	return rc;
}

static int scan_find_ends(struct topic_scan *s, struct err *e)
{
	int64_t *ends = xcalloc((size_t)s->topic.partitions + 1, sizeof(*ends));
	int rc = 0;

	(void)client_ask_offsets(s->cluster, &s->topic, KTIME_END, SCAN_ASK_MS, ends);
	for (int p = 0; p < s->topic.partitions && rc == 0; p++) {
		s->at[p].until = ends[p];
		if (ends[p] < 0)
			rc = scan_no_leader(s, p, e);
	}
	free(ends);
	return rc;
}

static int scan_prepare(struct topic_scan *s, struct err *e)
{
	int n = 0;

	if ((!s->client && scan_connect(s, e) < 0) ||
	    kconsumer_ask_partitions(s->client, SCAN_ASK_MS, &n, e) < 0 ||
	    (n > s->topic.partitions && scan_add_partitions(s, n, e) < 0))
		return -1;
	return scan_find_ends(s, e);
}

/* ---- reading ---- */

static bool scan_error_skips(int error)
{
	return error == CLIENT_ERR_BAD_MSG || error == CLIENT_ERR_BAD_COMPRESSION ||
	       error == CLIENT_ERR_NOT_IMPLEMENTED || error == CLIENT_ERR_NO_START;
}

static void scan_on_message(void *arg, enum kpoll what, const struct kmessage *m,
			    int error)
{
	struct topic_scan *s = arg;
	struct scanned_partition *p;

	if (m->partition < 0 || m->partition >= s->topic.partitions)
		return;
	p = &s->at[m->partition];
	if (what == KPOLL_ERROR && scan_error_skips(error))
		p->error = error;
	if (what == KPOLL_END && m->offset > p->next)
		p->next = m->offset;
	if (what != KPOLL_MESSAGE || m->offset < p->next)
		return;
	if (p->next < p->until)
		s->moved_ns = clock_now(s->clock);
	p->next = m->offset + 1;
	s->job->record(s->job->arg, m);
}

/* The first partition that is not read to its end; -1: none. */
static int scan_first_open(const struct topic_scan *s)
{
	for (int p = 0; p < s->topic.partitions; p++)
		if (s->at[p].next < s->at[p].until || s->at[p].error)
			return p;
	return -1;
}

static int scan_fail(const struct topic_scan *s, int partition, struct err *e)
{
	const struct scanned_partition *p = &s->at[partition];

	if (p->error)
		return err_set(
			e, CODE_NOT_READ,
			"records of %s/%d are damaged or were deleted meanwhile (error %d)",
			s->topic.name, partition, p->error);
	return err_set(e, CODE_NOT_READ, "%s/%d was read up to offset %lld of %lld%s",
		       s->topic.name, partition, (long long)p->next, (long long)p->until,
		       s->is_committed_only ? "; a transaction may be open" : "");
}

int topic_scan_read(struct topic_scan *s, const struct topic_scan_job *job, struct err *e)
{
	int open;

	if (scan_prepare(s, e) < 0)
		return -1;
	s->job = job;
	s->moved_ns = clock_now(s->clock);
	while ((open = scan_first_open(s)) >= 0) {
		int64_t now = clock_now(s->clock);

		if (s->at[open].error || now >= job->until_ns ||
		    now - s->moved_ns >= SCAN_STALL_NS ||
		    (job->may_continue && !job->may_continue(job->arg)))
			return scan_fail(s, open, e);
		(void)kconsumer_read(s->client, SCAN_POLL_MS, scan_on_message, s);
	}
	return 0;
}
