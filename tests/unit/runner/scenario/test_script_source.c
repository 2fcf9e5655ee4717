#include "runner/scenario/script_source.h"

#include "base/strbuf.h"
#include "unit.h"

static const char *const naming_events[] = {
	"TOPIC = \"events\"",
	"TOPIC_NAME: str = 'events'",
	"topic := \"events\"",
	"await p.send({ topic: 'events' })",
	"producer.send(\n'events', value=x)",
	"socket.send('ping')\nclient.send(\"events\", b'x')",
	"c = KafkaConsumer(\"events\", group_id=\"g\")",
	"c.subscribe(['events'])",
	"t = os.environ.get(\"KAFKA_TOPIC\", \"events\")",
	"add_argument('--topic', type=str, default='events')",
};

LOOP_TEST(the_topic_is_found, ARRAY_LEN(naming_events))
{
	struct script_source s = {0};

	script_source_scan(&s, "", naming_events[_i]);
	ck_assert_uint_eq(s.topics.len, 1);
	ck_assert_str_eq(s.topics.items[0], "events");
	script_source_release(&s);
}

static const struct {
	const char *text, *servers, *command;
} addresses[] = {
	{"P(bootstrap_servers=\"localhost:39101,localhost:39102\")",
	 "localhost:39101 localhost:39102", ""},
	{"B = ['127.0.0.1:7001',\n'localhost:7002']\nP(bootstrap_servers=B, x='localhost:7003')",
	 "127.0.0.1:7001 localhost:7002", ""},
	{"H = 'localhost'\nPORT: int = 7001\ndb(host=H,\nPORT=5433)\nP(bootstrap_servers=f'{H}:{PORT}', t=5000)",
	 "localhost:7001", ""},
	{"P(bootstrap_servers=[f'localhost:{p}' for p in range(7001, 7003)])",
	 "localhost:7001 localhost:7002", ""},
	{"s = os.getenv('NO_SUCH_NAME', 'localhost:7001')\nP({'bootstrap.servers': s})",
	 "localhost:7001", ""},
	{"s = os.getenv('ADDRESS', 'localhost:7001')\nP(bootstrap_servers=s)",
	 "localhost:7002", "ADDRESS=localhost:7002 python3 p.py"},
	{"add_argument('--to', default='localhost:7001')\nP(bootstrap_servers=args.to)",
	 "localhost:7001", ""},
	{"c = {'db': 'localhost:7005', 'k': 'localhost:7001'}\nP(bootstrap_servers=c['k'])",
	 "localhost:7001", ""},
	{"p.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, \"localhost:7001\");",
	 "localhost:7001", ""},
	{"new Kafka({brokers: ['kafka1:9092']}) // brokers: ['localhost:9092']",
	 "kafka1:9092", ""},
	{"tool --bootstrap-server localhost:7001,localhost:7002 --max 5000",
	 "localhost:7001 localhost:7002", ""},
	{"\"\"\"Uses\nlocalhost:9092.\"\"\"\nx = 1  # localhost:9093\nget('http://localhost:9090')",
	 "", ""},
	{"connect('localhost:5432', 'localhost:19092,127.0.0.1:9192')",
	 "localhost:19092 127.0.0.1:9192", ""},
	{"P(bootstrap_servers=[f'localhost:2909{i}', 'localhost:2909' + n, f'localhost:{29090 + i}'])",
	 "", ""},
	{"getenv('KCHAOS_BOOTSTRAP', 'localhost:9094')", "", ""},
	{"tool --bootstrap-server kafka1:9092", "", "docker exec kafka1 ./tool.sh"},
};

LOOP_TEST(the_servers_are_found_by_their_use, ARRAY_LEN(addresses))
{
	struct strbuf found = STRBUF_INIT;
	struct script_source s = {0};

	script_source_scan(&s, addresses[_i].command, addresses[_i].text);
	for (size_t i = 0; i < s.servers.len; i++)
		strbuf_addf(&found, "%s%s", i ? " " : "", s.servers.items[i]);
	ck_assert_str_eq(strbuf_text(&found), addresses[_i].servers);
	strbuf_release(&found);
	script_source_release(&s);
}

TEST(the_script_is_found_behind_cd)
{
	struct script_source s;

	script_source_read(&s, "cd student && python3 -u consumer.py",
			   "tests/data/applications");
	ck_assert_str_eq(s.file, "consumer.py");
	ck_assert_int_eq(s.role, PROGRAM_CONSUMER);
	ck_assert(text_list_has(&s.topics, "critical_data"));
	script_source_release(&s);
}
