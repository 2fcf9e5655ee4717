/* tables.c - the keys of the scenario file. Those of actions and expectations are in tables of their own
 * (fault/, expect/). */
#include "model/plan/answer_kind.h"
#include "model/plan/client_kind.h"
#include "scenario/build.h"
#include "selector/condition.h"

const struct field scenario_fields[] = {
	{"name", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "name of the run; also part of file names"},
	{"title", FIELD_PROSE, 0, NULL, NULL,
	 "heading of the reports; default: the name"},
	{"about", FIELD_PROSE, 0, NULL, NULL,
	 "description of the scenario, in one or two sentences"},
	{"question", FIELD_PROSE, 0, NULL, NULL, "the question that a run answers"},
	{"cluster", FIELD_MAP, FIELD_REQUIRED, NULL, NULL, "the cluster under test"},
	{"seed", FIELD_INT, 0, NULL, NULL,
	 "seed of all random choices; default: a new one, which is printed and recorded"},
	{"capture", FIELD_BOOL, 0, "false", NULL,
	 "observe all clients of the brokers by a passive capture of their packets"},
	{"delivery", FIELD_CHOICE, 0, "exactly-once", "exactly-once|at-least-once",
	 "what your application promises; at-least-once: ids that a reader processes again are a warning, and do not count for `duplicated`"},
	{"ignore", FIELD_LIST, 0, NULL, NULL,
	 "services that are no part of the application: their clients are not judged, awaited or restarted"},
	{"topics", FIELD_MAP, 0, NULL, NULL,
	 "topics of the workloads, by name; required without `watch` or a program"},
	{"workloads", FIELD_MAP, 0, NULL, NULL,
	 "clients that use the cluster during the whole run, by name; required without `watch`"},
	{"watch", FIELD_ANY, 0, NULL, NULL,
	 "groups and topics of your application whose progress is read from the brokers: all, or a mapping; default: all if a workload is a program or service"},
	{"phases", FIELD_LIST, FIELD_REQUIRED, NULL, NULL, "phases of the run, in order"},
	{"expect", FIELD_LIST, 0, NULL, NULL, "expectations about the whole run"},
	{"questions", FIELD_LIST, 0, NULL, NULL,
	 "questions that the written report answers, in order"},
	FIELD_END,
};

const struct field question_fields[] = {
	{"id", FIELD_TEXT, 0, NULL, NULL, "name of the question; default: its number"},
	{"ask", FIELD_PROSE, FIELD_REQUIRED, NULL, NULL, "text of the question"},
	{"phase", FIELD_TEXT, 0, NULL, NULL,
	 "phase that the question is about; default: the whole run"},
	{"phases", FIELD_LIST, 0, NULL, NULL,
	 "the same for several phases: a list of names"},
	{"answer", FIELD_LIST, FIELD_REQUIRED, NULL, NULL,
	 "kinds of results that answer the question, in order"},
	{"yes_if", FIELD_CHOICE, 0, NULL, YES_IF_CHOICES,
	 "when the answer begins with yes; default: neither yes nor no"},
	FIELD_END,
};

const struct field prose_fields[] = {
	{"en", FIELD_TEXT, 0, NULL, NULL, "the text in English"},
	{"ru", FIELD_TEXT, 0, NULL, NULL,
	 "the text in Russian, for reports with --lang ru"},
	FIELD_END,
};

const struct field cluster_fields[] = {
	{"compose", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "path of the Compose file, relative to the scenario file"},
	{"merge", FIELD_LIST, 0, NULL, NULL,
	 "further Compose files that are merged over `compose`, in this order"},
	{"services", FIELD_CHOICE, 0, "needed", "needed|all",
	 "whose missing images are pulled: those of the services that the scenario needs, or of all"},
	{"image", FIELD_TEXT, 0, NULL, NULL,
	 "image of the Kafka nodes; replaces the image in the Compose file"},
	{"nodes", FIELD_INT, 0, NULL, NULL,
	 "number of KRaft nodes that take the place of the Compose file's Kafka"},
	{"kafka", FIELD_TEXT, 0, NULL, NULL,
	 "services of the Compose file that are the Kafka to test, with commas; other clusters run as they are"},
	{"replicas", FIELD_INT, 0, NULL, NULL,
	 "topics of the project that have fewer replicas get so many; default with nodes: 3; 1: nothing is raised"},
	{"settings", FIELD_MAP, 0, NULL, NULL,
	 "with nodes: Kafka's settings for them; they override what is carried over or raised"},
	{"client", FIELD_ANY, 0, NULL, NULL,
	 "client configuration for a secured cluster: Kafka client properties, or the path of a client.properties file"},
	{"variables", FIELD_MAP, 0, NULL, NULL,
	 "values of the Compose file's ${VARIABLES}; they override the environment"},
	{"hosts", FIELD_ANY, 0, NULL, NULL,
	 "machines that run the nodes, by name; or the path of a hosts file"},
	{"network", FIELD_CHOICE, 0, "auto", HOST_NETWORK_CHOICES,
	 "network of a cluster on several hosts: an overlay network of their Docker swarm, or the hosts' own network; auto: overlay if the hosts are in a swarm"},
	{"place", FIELD_MAP, 0, NULL, NULL,
	 "with hosts: the host or rack of a service; other services are distributed automatically"},
	{"quorum_on_one_host", FIELD_BOOL, 0, "false", NULL,
	 "with hosts: true allows a placement in which the failure of one host breaks the quorum"},
	FIELD_END,
};

const struct field hosts_fields[] = {
	{"hosts", FIELD_MAP, FIELD_REQUIRED, NULL, NULL,
	 "machines that run the nodes, by name"},
	{"network", FIELD_CHOICE, 0, "auto", HOST_NETWORK_CHOICES,
	 "an overlay network of the hosts' Docker swarm, or the hosts' own network; auto: overlay if the hosts are in a swarm"},
	{"place", FIELD_MAP, 0, NULL, NULL,
	 "the host or rack of a service; other services are distributed automatically"},
	{"quorum_on_one_host", FIELD_BOOL, 0, "false", NULL,
	 "true allows a placement in which the failure of one host breaks the quorum"},
	FIELD_END,
};

const struct field host_fields[] = {
	{"engine", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "address of its Docker daemon: unix:///PATH, tcp://HOST:PORT or ssh://[USER@]HOST[:PORT]"},
	{"tls", FIELD_TEXT, 0, NULL, NULL,
	 "directory with ca.pem, cert.pem and key.pem for a tcp address, relative to this file"},
	{"rack", FIELD_TEXT, 0, NULL, NULL,
	 "value of broker.rack for its nodes; default: the name of the host"},
	{"address", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "IP address or host name for clients and the other hosts"},
	{"engine_stop", FIELD_TEXT, 0, NULL, NULL,
	 "command, run on this machine, that stops its Docker daemon"},
	{"engine_kill", FIELD_TEXT, 0, NULL, NULL,
	 "command, run on this machine, that kills its Docker daemon"},
	{"engine_start", FIELD_TEXT, 0, NULL, NULL,
	 "command, run on this machine, that starts its Docker daemon"},
	FIELD_END,
};

const struct field topic_fields[] = {
	{"partitions", FIELD_INT, 0, "3", NULL, "number of partitions, 1 to 10000"},
	{"replication", FIELD_INT, 0, "3", NULL,
	 "replication factor; at most the number of brokers"},
	{"config", FIELD_MAP, 0, NULL, NULL,
	 "Kafka topic configuration, such as min.insync.replicas: 2"},
	{"existing", FIELD_BOOL, 0, "false", NULL,
	 "true: the cluster has the topic, and the run does not create, change or delete it; test records are written into it and stay there"},
	FIELD_END,
};

#define FIELD_BOOTSTRAP(about)                                                                                                                 \
	{                                                                                                                                      \
		"bootstrap", FIELD_SELECTOR, 0, NULL, NULL,                                                                                    \
			about                                                                                                                  \
			"brokers that a new client connects to first: names or a selector, resolved once before the load starts; default: all" \
	}

const struct field produce_fields[] = {
	{"produce", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "topic to write to"},
	{"from", FIELD_TEXT, 0, NULL, NULL,
	 "instead of new records: copies each record of this topic exactly once, in transactions"},
	{"rate", FIELD_RATE, 0, "100/s", NULL,
	 "rate of the scheduled records, for all partitions together; the schedule does not wait for the cluster; with `from`: the maximum, default: 1000/s"},
	{"records", FIELD_INT, 0, NULL, NULL,
	 "instead of a rate: number of records to send, as fast as the client accepts them"},
	{"phase", FIELD_TEXT, 0, NULL, NULL,
	 "with `records`: phase in which the workload starts; default: the first phase"},
	{"acks", FIELD_CHOICE, 0, "all", "all|-1|1|0",
	 "required acknowledgements: all or -1 (every in-sync replica), 1 (the leader) or 0 (none)"},
	{"idempotent", FIELD_BOOL, 0, "false", NULL,
	 "true: the idempotent producer, whose retries cause no duplicates; requires acks all"},
	{"transactional", FIELD_ANY, 0, NULL, NULL,
	 "true: records are written in transactions, committed every second; {commit_every: 500ms} or {commit_records: 100}: committed as stated"},
	{"keys", FIELD_INT, 0, NULL, NULL,
	 "number of distinct record keys; without keys, records go to the partitions in turn, or where a `partitioner` in `config` sends them"},
	{"partition", FIELD_INT, 0, NULL, NULL, "write only to this partition"},
	{"value", FIELD_ANY, 0, "payment", NULL,
	 "content of the records: payment, click, log, {size: 1KiB} or {file: PATH}"},
	{"late_after", FIELD_DURATION, 0, "250ms", NULL,
	 "a response that arrives later than this after its scheduled time counts as late"},
	{"client", FIELD_CHOICE, 0, DEFAULT_CLIENT, CLIENT_CHOICES(PRODUCER_KINDS),
	 "client library; java: Kafka's Java client, which runs in a container beside the brokers"},
	FIELD_BOOTSTRAP(""),
	{"config", FIELD_MAP, 0, NULL, NULL,
	 "properties of the client, such as linger.ms: 5"},
	FIELD_END,
};

const struct field consume_fields[] = {
	{"consume", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "topic to read from"},
	{"group", FIELD_TEXT, 0, NULL, NULL,
	 "name of the consumer group; default: partitions are assigned manually, without a group"},
	{"members", FIELD_INT, 0, "1", NULL,
	 "number of consumers that share the partitions"},
	{"isolation", FIELD_CHOICE, 0, NULL, "read_committed|read_uncommitted",
	 "whether records of transactions are received only after the commit; default: read_committed"},
	{"late_after", FIELD_DURATION, 0, "250ms", NULL,
	 "a record that is received later than this after its acknowledgement counts as late; with read_committed the default is longer by the time between two commits"},
	{"client", FIELD_CHOICE, 0, DEFAULT_CLIENT, CLIENT_CHOICES(CONSUMER_KINDS),
	 "client library; java: Kafka's Java client, which needs `group` and runs in containers beside the brokers"},
	FIELD_BOOTSTRAP(""),
	{"config", FIELD_MAP, 0, NULL, NULL,
	 "properties of the client, such as fetch.max.bytes: 1MiB"},
	FIELD_END,
};

const struct field request_fields[] = {
	{"ask", FIELD_CHOICE, FIELD_REQUIRED, NULL,
	 "metadata|describe|admin|new-client|group|http|command|record",
	 "type of the requests, and the operation that they measure"},
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "topic of the requests; required for metadata, new-client, group and record, not allowed for the others"},
	{"partition", FIELD_INT, 0, NULL, NULL,
	 "for new-client: write only to this partition; default: to all partitions in turn"},
	{"every", FIELD_DURATION, 0, "500ms", NULL,
	 "interval between two requests; the schedule does not wait for responses"},
	{"timeout", FIELD_DURATION, 0, "2s", NULL,
	 "time limit of a request; requests that were scheduled in the meantime count as not served"},
	{"late_after", FIELD_DURATION, 0, "500ms", NULL,
	 "a response that arrives later than this after its scheduled time counts as late"},
	{"fresh", FIELD_BOOL, 0, "false", NULL,
	 "for metadata: true counts a stale response as a failed request"},
	FIELD_BOOTSTRAP("for new-client: "),
	{"url", FIELD_TEXT, 0, NULL, NULL,
	 "for http: address of the request; its host may be a service of the Compose file, such as http://orders:8080/new"},
	{"method", FIELD_CHOICE, 0, "GET", "GET|HEAD|POST|PUT|PATCH|DELETE",
	 "for http: method of the request"},
	{"body", FIELD_TEXT, 0, NULL, NULL,
	 "for http: content of the request; for record: its value"},
	{"body_file", FIELD_TEXT, 0, NULL, NULL,
	 "instead of `body`: a text file of at most 1 MiB, relative to the scenario file; its content is not recorded"},
	{"key", FIELD_TEXT, 0, NULL, NULL, "for record: its key; default: none"},
	{"headers", FIELD_MAP, 0, NULL, NULL,
	 "for http and record: further headers, such as Idempotency-Key: \"{id}\""},
	{"status", FIELD_TEXT, 0, "200-299", NULL,
	 "for http: status codes of a served request, such as 200 or 200-399"},
	{"command", FIELD_TEXT, 0, NULL, NULL,
	 "for command: run by sh on this machine; exit code 0 means served"},
	{"contains", FIELD_TEXT, 0, NULL, NULL,
	 "for http and command: text that a served response contains"},
	{"arrives", FIELD_LIST, 0, NULL, NULL,
	 "for http, command and record: stages at which the id of each request must arrive, in turn; the request has {id}, {uuid} or {number} in its place"},
	{"drain_quiet", FIELD_DURATION, 0, "60s", NULL,
	 "with `arrives`: missing ids are lost when nothing has arrived for this time after the last phase"},
	{"drain_timeout", FIELD_DURATION, 0, "5m", NULL,
	 "with `arrives`: time limit of this wait; if ids still arrive then, the verdict is inconclusive"},
	FIELD_END,
};

const struct field stage_fields[] = {
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "topic whose records have the ids in key, value or headers; it need not be under `topics`"},
	{"url", FIELD_TEXT, 0, NULL, NULL, "URL whose response to GET lists all ids"},
	{"command", FIELD_TEXT, 0, NULL, NULL,
	 "run by sh; its standard output lists all ids, and its exit code is 0"},
	{"in", FIELD_TEXT, 0, NULL, NULL,
	 "for command: service in whose container it runs; default: on this machine"},
	{"name", FIELD_TEXT, 0, NULL, NULL, "name of the stage in the reports"},
	{"times", FIELD_INT, 0, "1", NULL, "how often each id belongs there, 1 to 1000"},
	FIELD_END,
};

const struct field program_fields[] = {
	{"program", FIELD_TEXT, 0, NULL, NULL,
	 "command that keeps running, for /bin/sh -c on this machine (write $ as $$), with the environment of the action `command`"},
	{"service", FIELD_TEXT, 0, NULL, NULL,
	 "instead of a program: a service of the Compose file"},
	{"dir", FIELD_TEXT, 0, NULL, NULL,
	 "working directory of the program, relative to the scenario file; default: the folder of that file"},
	{"role", FIELD_CHOICE, 0, NULL, "producer|consumer",
	 "after the last phase, a producer is stopped first, and a consumer may catch up; default: a program is stopped with the producers, a service keeps running"},
	{"finite", FIELD_BOOL, 0, "false", NULL,
	 "true: it may end by itself with exit code 0; otherwise each end counts for `exited`"},
	FIELD_END,
};

const struct field watch_fields[] = {
	{"groups", FIELD_LIST, 0, NULL, NULL, "names of consumer groups, or [all]"},
	{"topics", FIELD_LIST, 0, NULL, NULL, "names of topics, or [all]"},
	FIELD_END,
};

const struct field value_fields[] = {
	{"size", FIELD_SIZE, 0, NULL, NULL, "number of random bytes, 64B to 900KiB"},
	{"file", FIELD_TEXT, 0, NULL, NULL,
	 "path of a file with the content of the records, relative to the scenario file"},
	FIELD_END,
};

const struct field transactional_fields[] = {
	{"commit_every", FIELD_DURATION, 0, NULL, NULL,
	 "length of a transaction, 10ms to 10m"},
	{"commit_records", FIELD_INT, 0, NULL, NULL,
	 "number of records of a transaction, 1 to 1000000; with commit_every, the first limit reached counts"},
	{"abort_every", FIELD_INT, 0, NULL, NULL,
	 "every n-th transaction is aborted on purpose after its records were written, 2 to 1000000"},
	{"abort_share", FIELD_PERCENT, 0, NULL, NULL,
	 "instead of abort_every: this share of the transactions, evenly spread, at most 90%"},
	FIELD_END,
};

const struct field phase_fields[] = {
	{"name", FIELD_PROSE, FIELD_REQUIRED, NULL, NULL,
	 "name of the phase in the reports; other keys refer to the English one"},
	{"about", FIELD_PROSE, 0, NULL, NULL, "description of the phase, in a sentence"},
	{"do", FIELD_LIST, 0, NULL, NULL,
	 "actions, in order; default: no action, the phase only measures"},
	{"for", FIELD_DURATION, 0, NULL, NULL,
	 "duration of the phase; it must include its actions"},
	{"until", FIELD_MAP, 0, NULL, NULL,
	 "instead of a duration: condition that ends the phase after its actions"},
	{"optional", FIELD_BOOL, 0, "false", NULL,
	 "true: the phase is left out if one of its actions is not possible here, or has nothing to act on"},
	{"expect", FIELD_LIST, 0, NULL, NULL, "expectations about this phase"},
	FIELD_END,
};

const struct field until_fields[] = {
	CONDITION_KEYS,
	{"written", FIELD_TEXT, 0, NULL, NULL,
	 "name of a workload with `records`: it has sent all its records and received every acknowledgement"},
	{"traffic", FIELD_TEXT, 0, NULL, NULL,
	 "any, all, or a topic of your application: it has got a record since the wait began; all: each topic that got one earlier in the run"},
	{"caught_up", FIELD_TEXT, 0, NULL, NULL,
	 "all, or a consumer group of your application: it has committed the records that were written when the wait began"},
	{"clients", FIELD_CHOICE, 0, NULL, "served|started",
	 "served: the clients that the capture has seen write and fetch again, and watched groups commit; started: their groups have committed, and no client or topic was new for 5 s"},
	{"served", FIELD_TEXT, 0, NULL, NULL,
	 "all, or the name of a workload: clients are served again, without an open outage"},
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time limit; afterwards the phase ends, and its expectations are inconclusive"},
	FIELD_END,
};

const struct field random_fault_fields[] = {
	{"weight", FIELD_INT, 0, "1", NULL,
	 "probability of this action relative to the others, 1 to 1000"},
	FIELD_END,
};

const struct scenario_table scenario_tables[] = {
	{"", "top level of a scenario file", scenario_fields},
	{"cluster", "the cluster under test", cluster_fields},
	{"cluster.hosts.NAME", "a machine with a Docker daemon", host_fields},
	{"HOSTS FILE",
	 "the same keys in a separate file, for --hosts FILE or cluster.hosts",
	 hosts_fields},
	{"topics.NAME", "a topic to create, or one that exists", topic_fields},
	{"workloads.NAME (produce)", "a workload that produces records", produce_fields},
	{"workloads.NAME (consume)", "a workload that consumes records", consume_fields},
	{"workloads.NAME (ask)", "a workload that sends requests", request_fields},
	{"workloads.NAME.arrives[]", "a stage at which the ids of requests must arrive",
	 stage_fields},
	{"workloads.NAME (program)", "a program or service of yours as a workload",
	 program_fields},
	{"watch", "groups and topics of your application", watch_fields},
	{"workloads.NAME.value", "content of the records", value_fields},
	{"workloads.NAME.transactional", "when transactions are committed or aborted",
	 transactional_fields},
	{"phases[]", "a phase of the run", phase_fields},
	{"phases[].until",
	 "condition that ends a phase: one of isr, quorum, leaders, nodes, written, traffic, caught_up, served",
	 until_fields},
	{"phases[].do[].storm.of[]", "additional keys of an action in a storm",
	 random_fault_fields},
	{"questions[]", "a question that the written report answers", question_fields},
	{"TEXT IN TWO LANGUAGES",
	 "a title, a description, the name of a phase or a question", prose_fields},
	{0},
};
