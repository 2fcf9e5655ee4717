/* The filter of the capture, and what is learnt from tcpdump's messages. */
#include "application/capture/tcpdump.h"

#include "base/clock.h"
#include "unit.h"

TEST(the_filter_has_the_client_ports_without_the_nodes)
{
	const struct listens ports = {.client_ports = {{.port = 9092}, {.port = 19092}},
				      .n_client_ports = 2,
				      .controller = 9093};
	struct text_list nodes = {0};
	char *script;

	text_list_add(&nodes, "10.0.0.2");
	text_list_add(&nodes, "no 'address'");
	script = tcpdump_script(&ports, &nodes);
	ck_assert_ptr_nonnull(strstr(
		script,
		"filter='((tcp dst port 9092 or tcp dst port 19092) and not src net 127.0.0.0/8 and not src host ::1 and not src host 10.0.0.2)"
		" or ((tcp src port 9092 or tcp src port 19092) and not dst net 127.0.0.0/8 and not dst host ::1 and not dst host 10.0.0.2)'\n"));
	free(script);
	text_list_release(&nodes);
}

static const struct {
	const char *said;
	struct tcpdump_news news;
} messages[] = {
	{"tcpdump: data link type LINUX_SLL2\n", {false, false, -1}},
	{"kchaos: capturing", {false, false, -1}},
	{"kchaos: capturing\n9 packets captured\n", {true, false, -1}},
	{"kchaos: capturing in time\n9 packets captured\n0 packets dropped by kernel\n",
	 {true, true, 0}},
	{"kchaos: capturing\n13 packets received by filter\n12 packets dropped by kernel\n",
	 {true, false, 12}},
	{"some packets dropped by kernel\n", {false, false, -1}},
};

LOOP_TEST(drops_are_unknown_until_they_are_said, ARRAY_LEN(messages))
{
	struct tcpdump_news news = tcpdump_news_read(messages[_i].said);

	ck_assert_int_eq(news.is_capturing, messages[_i].news.is_capturing);
	ck_assert_int_eq(news.was_in_time, messages[_i].news.was_in_time);
	ck_assert_int_eq(news.dropped, messages[_i].news.dropped);
}

/* The capture ends at 100 s. */
static const struct {
	int64_t now_s, packet_s, output_s;
	enum tcpdump_reading is;
} endings[] = {
	{101, 101, 101, TCPDUMP_READ_ALL}, {102, 90, 90, TCPDUMP_READING},
	{104, 90, 90, TCPDUMP_READ_ALL},   {114, 99, 114, TCPDUMP_READING},
	{116, 99, 116, TCPDUMP_BEHIND},    {116, 101, 116, TCPDUMP_READ_ALL},
};

LOOP_TEST(time_alone_does_not_complete_a_capture, ARRAY_LEN(endings))
{
	ck_assert_int_eq(tcpdump_reading_at(endings[_i].now_s * NS_PER_S, 100 * NS_PER_S,
					    endings[_i].packet_s * NS_PER_S,
					    endings[_i].output_s * NS_PER_S),
			 endings[_i].is);
}

TEST(a_broker_is_captured_on_all_client_ports_or_not_at_all)
{
	struct listens ports = {.clients = 9092};

	ck_assert_ptr_nonnull(tcpdump_why_not(&ports));
	ports.client_ports[ports.n_client_ports++].port = 19092;
	ck_assert_ptr_nonnull(tcpdump_why_not(&ports));
	ports.client_ports[ports.n_client_ports++].port = 9092;
	ck_assert_ptr_null(tcpdump_why_not(&ports));
	ports.n_client_ports++;
	ck_assert_ptr_nonnull(tcpdump_why_not(&ports));
	for (int i = 2; i < CLIENT_PORTS_MAX; i++)
		ports.client_ports[i].port = 9100 + i;
	ports.n_client_ports = CLIENT_PORTS_MAX;
	ck_assert_str_eq(tcpdump_why_not(&ports), "it has too many listeners");
}
