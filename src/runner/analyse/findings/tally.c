#include "runner/analyse/findings/tally.h"

void tally_add(struct tally *sum, const struct tally *more)
{
	sum->sent += more->sent;
	sum->acked += more->acked;
	sum->rejected += more->rejected;
	sum->unknown += more->unknown;
	sum->found += more->found;
	sum->expired += more->expired;
	sum->compacted += more->compacted;
	sum->lost += more->lost;
	sum->unverified += more->unverified;
	sum->rejected_found += more->rejected_found;
	sum->unknown_found += more->unknown_found;
	sum->abandoned += more->abandoned;
	sum->duplicated += more->duplicated;
	sum->maybe_duplicated += more->maybe_duplicated;
	sum->reordered += more->reordered;
	sum->unaccounted += more->unaccounted;
	sum->overwritten += more->overwritten;
	sum->received += more->received;
	sum->vanished += more->vanished;
	sum->maybe_vanished += more->maybe_vanished;
}

const char *damage_kind_name(enum damage_kind kind)
{
	static const char *const names[] = {[DAMAGE_LOST] = "lost",
					    [DAMAGE_DUPLICATED] = "duplicated",
					    [DAMAGE_ABANDONED] = "abandoned"};

	return names[kind];
}

enum anomaly damage_anomaly(enum damage_kind kind)
{
	static const enum anomaly anomalies[] = {[DAMAGE_LOST] = ANOMALY_LOST,
						 [DAMAGE_DUPLICATED] = ANOMALY_DUPLICATED,
						 [DAMAGE_ABANDONED] = ANOMALY_NONE};

	return anomalies[kind];
}

void damage_add(struct damage *sum, const struct damage *more)
{
	sum->records += more->records;
	sum->from_ns = ns_min(sum->from_ns, more->from_ns);
	sum->to_ns = ns_max(sum->to_ns, more->to_ns);
}
