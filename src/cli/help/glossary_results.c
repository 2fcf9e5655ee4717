/* glossary_results.c - the words of kchaos's own results. */
#include "cli/help/term.h"

/* clang-format off */
const struct glossary_row result_concepts[] = {
	/* a run */
	{"scenario", NULL,
	 "a YAML file that names a cluster, topics, workloads, phases with actions, and "
	 "expectations"},
	{"run", "run directory",
	 "one execution of a scenario, and the directory with all that it recorded; verdict and "
	 "reports are computed from this directory alone"},
	{"phase", "phase start|ended by",
	 "a section of a run with its own actions and expectations. It ends after a time, when a "
	 "condition is met (until), or at its timeout"},
	{"action", "fault",
	 "what a phase does to the cluster or its clients; a fault is an action that harms them"},
	{"effective", "effect|took effect|requested|confirmed by",
	 "an action is requested at one time, and is effective when kchaos has seen its effect, "
	 "such as a container that has exited"},
	{"ids", "id|stage|accepted|refused|arrived|drained",
	 "each request to an application can carry an id, which must arrive at the stages under "
	 "`arrives`. A request that succeeded is accepted; its id is lost if a stage lacks it "
	 "after the application has drained"},
	{"checklist", "tried|not tried|known bugs|poison record",
	 "each known bug of an application is found, tried and not found, or not tried; PASS says "
	 "nothing about the last kind. A poison record is one that cannot be parsed"},
	{"reverted", "revert|undone",
	 "a fault was ended, and what it had changed was restored"},
	{"workload", "load",
	 "a producer, a consumer, or a client that sends requests, which uses the cluster during "
	 "a run and is measured"},
	{"operation", "plane",
	 "the kind of request that a workload sends, such as produce, consume or admin; each can "
	 "fail while the others work"},
	{"selector", NULL,
	 "words that choose nodes when an action runs, such as `controller` or `leader of "
	 "payments/0`"},
	{"seed", NULL,
	 "the number from which all random choices of a run follow; --seed repeats them"},
	{"adopted", NULL,
	 "a cluster that was running before kchaos used it (--adopt); the run restores it and "
	 "leaves it running"},
	{"Compose file", "Compose|project",
	 "the file of `docker compose` that defines the cluster; its containers share the name "
	 "of a project"},
	{"Docker daemon", "engine|daemon|host",
	 "the program that runs the containers; a host is a machine that has one"},
	{"SIGKILL", "SIGTERM",
	 "SIGTERM asks a process to shut down gracefully (stop); SIGKILL ends it at once, as a crash "
	 "does (kill)"},
	{"crash", NULL,
	 "a process ends at once, without handing anything over; `kill` does this"},
	{"warm-up", NULL,
	 "before the first phase the workloads run until their latency is stable; this time is "
	 "not measured"},
	{"other service", "companion",
	 "a service of the Compose file that is no Kafka node, such as your application"},
	{"ledger", NULL,
	 "the file in which kchaos notes each record of a workload: when it was due, and what "
	 "became of it"},
	/* availability */
	{"open-loop", NULL,
	 "load that is sent on its schedule, whether or not earlier responses have come"},
	{"due", "scheduled|demand|schedule",
	 "records and requests are due at fixed times, whatever the cluster does; so an outage "
	 "cannot hide by slowing down the load"},
	{"succeeded in time", "served|served in time|in time|availability|available",
	 "a record or request succeeded in time if it completed within late_after of the time at "
	 "which it was due; availability is the share of these"},
	{"outage", "out|window|unavailable|longest outage|longest",
	 "a time in which a partition (for some requests: a broker, or the cluster) completed "
	 "nothing in time: from the last success to the next one. `kchaos report` lists outages, "
	 "each with its reason"},
	{"partly unavailable", "any out|at least partly unavailable",
	 "some partitions of a workload had an outage; `any out` is the time in which at least "
	 "one had"},
	{"all out", "wholly unavailable",
	 "the time in which all partitions of a workload had an outage"},
	{"some brokers not responding", "some brokers silent",
	 "one broker did not answer requests while another did, so a client that knows several "
	 "kept working"},
	{"idle", NULL,
	 "nothing was due for a workload in this time, so it shows neither an outage nor that "
	 "the cluster worked"},
	{"nothing to read", NULL,
	 "no new record was acknowledged, so a consumer got none; whether it could have read is "
	 "not known"},
	{"not measured", "not observed",
	 "kchaos has no data about this, so it is unknown, not fine. With acks=0, for example, "
	 "there are no acknowledgements to measure"},
	{"sent as fast as possible, without a schedule", "load test",
	 "a workload with `records` instead of `rate`. Nothing is due at a fixed time, so it has "
	 "throughput and latency, but no outages"},
	{"failed", "never served",
	 "records or requests that were rejected, or got no response"},
	{"latency", NULL,
	 "the time from when a record or request was due until its response. In a load test it "
	 "includes the wait in the client's own queue"},
	{"throughput", NULL,
	 "records or bytes that were acknowledged per second"},
	{"p50", "p95|p99|p99.9|percentile|median|max",
	 "percentiles of the latency: half of all records took at most p50 (the median), 99 % at "
	 "most p99; max is the slowest one"},
	{"error bar", "bar|close",
	 "the plus or minus behind a length: a failure is seen only by the requests before and after it, so "
	 "its exact time is unknown. A value is close if it is nearer to its limit than this"},
	{"reason", "cause|evidence",
	 "the reason of an outage is the state of the cluster that explains it, such as `no "
	 "leader`; the cause is the action that led to this state; the evidence is what was "
	 "observed"},
	{"share", NULL,
	 "the parts of an outage: first the cluster is unavailable, then the client recovers"},
	{"known defect", "artefact",
	 "a defect or delay of the client library, not of the cluster, which shows in the results"},
	{"client recovery", NULL,
	 "the rest of an outage after the cluster is available again; in JSON and CSV this reason "
	 "is `client artefact`"},
	{"load generator", "generator",
	 "the part of kchaos that sends records and requests; if it cannot keep up, the results "
	 "say nothing about the cluster"},
	{"unexplained", NULL,
	 "no action of the scenario accounts for this outage"},
	{"path", NULL,
	 "the topics, services and tables that requests pass through"},
	{"timeline", "chronology|nodes down",
	 "each node and workload over time; `nodes down` names stopped or paused nodes, or "
	 "counts them: ×2"},
	{"monitoring", "gap",
	 "kchaos asks each node for its state several times a second; in a gap it got no answers "
	 "in time, so the state is unknown"},
	{"last known state", "stale|1?|2?|3?|4?|5?",
	 "no broker responded, or no controller could update it; `3?` is such an ISR of 3"},
	{"measurement", NULL,
	 "the time of all phases; results cover only this time"},
	/* records */
	{"verification", "verified|settlement|read-back|settled|reconciliation",
	 "the comparison of all sent records with those in the topics at the "
	 "end. It finds lost, duplicated and reordered records"},
	{"abandoned", "given up",
	 "a record that was not acknowledged, not sent again by its client, and is not in the log"},
	{"duplicate", "doubled|stored twice|processed twice",
	 "a further copy of a record: a producer sent it again, or a consumer processed it again"},
	{"finding", "bug",
	 "a problem that a run has shown; findings are listed in order of damage"},
	{"warning", NULL,
	 "a risk or a remark that does not change the verdict"},
	{"lost in", NULL,
	 "the phases whose faults lost records"},
	{"not traced", NULL,
	 "records that were counted, although the run does not show which client is the cause"},
	{"undecided", NULL,
	 "an expectation that is inconclusive"},
	{"replaced", NULL,
	 "the run used KRaft nodes of kchaos instead of the Kafka of the Compose file (--nodes)"},
	{"details", NULL,
	 "where the full results of a run are; `kchaos report` prints them"},
	{"coverage", "not checked|up to|not judged",
	 "the producers, groups, topics and stores that a verdict is about. A PASS names those that were not checked"},
	{"not seen", NULL,
	 "what `kchaos check` could not observe; a PASS says nothing about it"},
	{"identical", NULL,
	 "the log files of a partition's replicas are equal byte for byte, up to the high "
	 "watermark"},
	{"torn", NULL,
	 "a committed transaction of which only some records can be read"},
	{"in doubt", NULL,
	 "the producer did not learn whether its transaction was committed"},
	/* verdicts and predictions */
	{"expectation", "expected|limit",
	 "a condition of the scenario (under `expect:`) that decides the verdict; `expected` is "
	 "its limit"},
	{"observed", NULL,
	 "what a run measured, as opposed to what was expected or predicted"},
	{"verdict", NULL,
	 "the result of a run or of an expectation: pass, fail or inconclusive"},
	{"predicted", "prediction|forecast|rule",
	 "what should happen by Kafka's rules and the cluster's settings, computed without a run "
	 "(`kchaos plan`). It is shown beside what was observed, and never decides a verdict"},
	{"no claim", NULL,
	 "the rules do not cover this action or setting, so kchaos predicts nothing"},
	{"by design", "design",
	 "what follows from the cluster's settings alone, whichever node fails: for example, a "
	 "topic with one replica"},
	/* what-if */
	{"safe", "unsafe",
	 "the answer of `kchaos what-if`. A stop is safe (exit code 0) if the partitions and the "
	 "quorum still work without these nodes, and unsafe (1) if it is an outage, or deepens "
	 "or prolongs one"},
	{"unknown", NULL,
	 "kchaos could not see or read what this depends on. It never counts as fine: the "
	 "verdict is inconclusive, and `kchaos what-if` exits with 4"},
	{"lasting outage", "lasting",
	 "an outage that ends only when a node is back, not by a failover"},
	{"spare replica", "spare",
	 "an in-sync replica more than min.insync.replicas requires; without one, the next stop "
	 "makes the partition refuse acks=all"},
	{"blocking", "blocked|block",
	 "the partitions that make a stop unsafe, because they would be offline or refuse "
	 "acks=all"},
	{"fix", "remedy|next step",
	 "the change that removes a finding or makes a stop safe, such as one more replica or a lower "
	 "min.insync.replicas"},
	{"restart order", "order|batch|batches",
	 "`kchaos what-if --order` lists the nodes in batches that can be down together, the "
	 "active controller last"},
	{"ignored topic", "ignored|ignore",
	 "a topic whose outage you accept (`kchaos what-if --ignore`), so that it makes no stop "
	 "unsafe"},
	{0},
};
/* clang-format on */
