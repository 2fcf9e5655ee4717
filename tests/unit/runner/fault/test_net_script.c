/* The script that brings a node's network to a plan, and what it printed. */
#include "net_kit.h"

/* ---- lost responses ---- */

SUITE(.setup = net_set_up, .teardown = net_tear_down);

TEST(only_data_to_clients_is_dropped)
{
	net_kit_add_fault("lose-responses from=clients");
	net_script(&net_wanted, &net_at, &net_text);
	check_net_has("-A KCHAOS-OUT -d 10.0.0.2 -j RETURN\n");
	check_net_has(
		"-j RETURN\n$(n 1:0) -A KCHAOS-OUT -p tcp --sport 9092 --tcp-flags PSH PSH ");
	check_net_has("-I OUTPUT 1 -j KCHAOS-OUT");
	check_net_has_not("ss -HK");
}

TEST(clients_are_reset_before_the_rules_go)
{
	const char *reset;

	net_wanted.resets_for = 7;
	net_script(&net_wanted, &net_at, &net_text);
	reset = strstr(strbuf_text(&net_text),
		       "reset_connections '( sport = :9092 ) and not dst ");
	ck_assert_ptr_nonnull(reset);
	ck_assert(reset < strstr(strbuf_text(&net_text), "-D OUTPUT -j KCHAOS-OUT"));
	check_net_has(" and not dst 10.0.0.2");
}

/* ---- qdiscs ---- */

TEST(the_strictest_rate_counts)
{
	net_kit_add_fault("rate in=1000000 out=5000000");
	net_kit_add_fault("rate in=2000000");
	net_kit_add_fault("rate out=4000000");
	ck_assert_int_eq(net_wanted.tc_params.in_rate, 1000000);
	ck_assert_int_eq(net_wanted.tc_params.out_rate, 4000000);
	tc_params_write_ingress(&net_wanted.tc_params, &net_text);
	check_net_text(
		"tc qdisc add dev kchaos0 root handle 6b63: tbf rate 1000000bps burst "
		"20000 latency 400ms\n");
}

TEST(a_slow_rate_lets_some_packets_through_at_once)
{
	net_kit_add_fault("rate out=2048");
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_text(
		"tc qdisc add dev \"$d\" root handle 6b63: tbf rate 2048bps burst 8192 "
		"latency 400ms\n");
}

TEST(what_netem_does_is_one_line)
{
	ck_assert_int_eq(net_kit_add_fault("delay delay_ns=100000000 jitter_ns=5000000"),
			 0);
	ck_assert_int_eq(
		net_kit_add_fault("reorder-packets ppm=250000 delay_ns=10000000"), 0);
	ck_assert_int_eq(net_kit_add_fault("duplicate-packets ppm=10000"), 0);
	ck_assert_int_eq(net_kit_add_fault("corrupt-packets ppm=1"), 0);
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_text(
		"tc qdisc add dev \"$d\" root handle 6b63: netem limit 20000 delay "
		"110000us 5000us reorder 25.0000% duplicate 1.0000% corrupt 0.0001%\n");
}

TEST(jitter_alone_keeps_the_order_of_packets)
{
	ck_assert_int_eq(net_kit_add_fault("delay delay_ns=100000000 jitter_ns=5000000"),
			 0);
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_has("delay 100000us 5000us rate 10gbit\n");
}

TEST(delays_add_up)
{
	net_kit_add_fault("delay delay_ns=100000000");
	ck_assert_int_eq(net_kit_add_fault("delay delay_ns=50000000"), 0);
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_has("delay 150000us\n");
}

TEST(netem_lies_within_the_rate_and_only_for_those_meant)
{
	net_kit_add_fault("rate out=1048576");
	ck_assert_int_eq(net_kit_add_fault("delay from=2 delay_ns=100000000"), 0);
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_text(
		"tc qdisc add dev \"$d\" root handle 6b63: tbf rate 1048576bps burst 20971 "
		"latency 400ms\n"
		"tc qdisc add dev \"$d\" parent 6b63:1 handle 6b64: htb default 1\n"
		"tc class add dev \"$d\" parent 6b64: classid 6b64:1 htb rate 10gbit quantum "
		"60000\n"
		"tc class add dev \"$d\" parent 6b64: classid 6b64:2 htb rate 10gbit quantum "
		"60000\n"
		"tc filter add dev \"$d\" parent 6b64: protocol ip prio 1 u32 match ip dst "
		"10.0.0.2/32 flowid 6b64:2\n"
		"tc filter add dev \"$d\" parent 6b64: protocol ip prio 1 u32 match ip dst "
		"10.1.0.2/32 flowid 6b64:2\n"
		"tc qdisc add dev \"$d\" parent 6b64:2 handle 6b65: netem limit 20000 delay "
		"100000us\n");
}

TEST(netem_for_clients_spares_the_nodes)
{
	net_kit_add_fault("corrupt-packets from=clients ppm=10000");
	tc_params_write_egress(&net_wanted.tc_params, &net_at, &net_text);
	check_net_has("handle 6b63: htb default 2\n");
	check_net_has("match ip dst 10.0.0.1/32 flowid 6b63:1\n");
	check_net_has("parent 6b63:2 handle 6b64: netem ");
}

TEST(netem_for_others_is_refused)
{
	net_kit_add_fault("delay from=2 delay_ns=1000000");
	ck_assert_int_eq(net_kit_add_fault("delay from=3 delay_ns=1000000"), -1);
	ck_assert_str_eq(net_refused.msg,
			 "'delay' cannot be laid over another fault in what "
			 "the node sends, which has another 'from': give both "
			 "the same, or let the first end before");
	ck_assert_int_eq(net_wanted.tc_params.delay_ns, 1000000);
}

TEST(a_second_share_of_the_same_sort_is_refused)
{
	net_kit_add_fault("duplicate-packets ppm=10000");
	ck_assert_int_eq(net_kit_add_fault("duplicate-packets ppm=10000"), -1);
	ck_assert_ptr_nonnull(
		strstr(net_refused.msg, "a second 'duplicate-packets' cannot"));
}

/* ---- the whole script ---- */

TEST(nothing_wanted_removes_everything)
{
	net_script(&net_wanted, &net_at, &net_text);
	check_net_has("-X KCHAOS");
	check_net_has("tc qdisc del dev \"$d\" root");
	check_net_has("ip link del kchaos0");
	check_net_has_not("-A KCHAOS");
	check_net_has_not("link add");
	check_net_has_not("qdisc add");
}

TEST(a_rate_alone_needs_no_rules)
{
	net_kit_add_fault("rate in=1000000");
	net_script(&net_wanted, &net_at, &net_text);
	check_net_has("ip link add kchaos0 type ifb");
	check_net_has("redirect dev kchaos0");
	check_net_has_not("-A KCHAOS");
}

TEST(rules_alone_leave_the_traffic_as_it_is)
{
	net_kit_add_fault("drop from=2");
	net_script(&net_wanted, &net_at, &net_text);
	check_net_has("restore -w 5 --noflush --counters");
	check_net_has("-I INPUT 1 -j KCHAOS");
	check_net_has_not("link add");
	check_net_has_not("qdisc add");
}

TEST(netem_for_peers_without_address_is_aimless)
{
	net_kit_add_fault("delay from=3 delay_ns=1000000");
	net_script(&net_wanted, &net_at, &net_text);
	ck_assert(net_wanted.filter_is_empty);
	net_kit_add_fault("delay from=2,3 delay_ns=1000000");
	net_wanted.tc_params.filter = &net_wanted.items[1].net_fault;
	net_script(&net_wanted, &net_at, &net_text);
	ck_assert(!net_wanted.filter_is_empty);
}

/* ---- what it printed ---- */

static const char output[] =
	"a warning of iptables\n"
	"kchaos: at 1795334462.625440506 eth0\n"
	"kchaos: was\n"
	"\n"
	"kchaos: is\n"
	":KCHAOS - [0:0]\n"
	"[3:180] -A INPUT -j KCHAOS\n"
	"[2:120] -A KCHAOS -s 10.0.0.2/32 -m comment --comment \"kchaos:1:0\" -j DROP\n"
	"[40:160] -A KCHAOS -s 10.1.0.2/32 -m comment --comment \"kchaos:1:1\" -j DROP\n"
	"[7:70] -A KCHAOS -s 10.1.0.2/32 -m comment --comment \"kchaos:11:0\" -j DROP\n"
	"qdisc noqueue 0: dev lo root refcnt 2 \n"
	"qdisc tbf 6b63: dev kchaos0 root refcnt 2 rate 819200bit burst 32Kb lat 400ms \n";

static struct net_seen seen_of(const char *printed)
{
	struct net_seen s = {0};

	ck_assert(net_seen_read(printed, &s));
	return s;
}

TEST(what_the_script_printed_is_read)
{
	struct net_seen s = seen_of(output);
	int64_t packets;

	ck_assert_int_eq(s.at_wall_ns, INT64_C(1795334462625440506));
	ck_assert(s.has_devices);
	ck_assert_str_eq(s.was, "\n");
	ck_assert_uint_eq(net_count_rules(s.is, 1, &packets), 2);
	ck_assert_int_eq(packets, 42);
	ck_assert_uint_eq(net_count_rules(s.is, 11, &packets), 1);
	ck_assert_uint_eq(net_count_rules(s.is, 2, &packets), 0);
	ck_assert_int_eq(packets, 0);
	ck_assert(net_has_qdiscs(s.is));
	ck_assert(!net_has_qdiscs(s.was));
	net_seen_release(&s);
}

TEST(a_coarse_date_is_no_instant)
{
	struct net_seen s = seen_of(
		"kchaos: at 1795334462.%N\nkchaos: was\nkchaos: is\n");

	ck_assert_int_eq(s.at_wall_ns, NEVER);
	ck_assert(!s.has_devices);
	net_seen_release(&s);
}

/* Found by fuzzing: seconds that no clock of ours can mean overflowed. */
TEST(a_time_that_cannot_be_meant_is_none)
{
	struct net_seen s;

	ck_assert(net_seen_read(
		"kchaos: at 11763797400.123456789\nkchaos: was\nkchaos: is\n", &s));
	ck_assert_int_eq(s.at_wall_ns, NEVER);
	net_seen_release(&s);
}

static const char *const cut[] = {"", "kchaos: at 1.000000000 eth0\n",
				  "kchaos: is\nkchaos: was\nkchaos: at \n",
				  "kchaos: at 1.000000000\nkchaos: was\n\n"};

LOOP_TEST(a_cut_off_output_is_not_read, ARRAY_LEN(cut))
{
	struct net_seen s;

	ck_assert(!net_seen_read(cut[_i], &s));
}

/* Checks `output` against rules made of these wishes. */
static int check_seen(const char *printed, int64_t except)
{
	struct net_seen s = seen_of(printed);
	int rc;

	net_rules(&net_wanted, &net_at, &net_text);
	rc = net_seen_check(&s, &net_wanted, except, &net_refused);
	net_seen_release(&s);
	return rc;
}

TEST(the_kernel_may_have_what_was_wanted)
{
	net_kit_add_fault("drop from=2");
	net_kit_add_fault("rate in=102400");
	ck_assert_msg(check_seen(output, 0) == 0, "%s", net_refused.msg);
}

TEST(a_missing_rule_is_no_effect)
{
	net_kit_add_fault("drop from=1,2");
	net_kit_add_fault("rate in=102400");
	ck_assert_int_eq(check_seen(output, 0), -1);
	ck_assert_str_eq(net_refused.msg, "its kernel shows 2 of 3 rules");
}

TEST(rules_without_their_hook_are_no_effect)
{
	net_kit_add_fault("drop from=2");
	ck_assert_int_eq(
		check_seen("kchaos: at 1.000000000 eth0\nkchaos: was\n\nkchaos: is\n"
			   "[2:120] -A KCHAOS --comment \"kchaos:1:0\" -j DROP\n"
			   "[2:120] -A KCHAOS --comment \"kchaos:1:1\" -j DROP\n",
			   0),
		-1);
	ck_assert_str_eq(net_refused.msg, "its kernel does not go by our rules");
}

TEST(a_limit_that_is_missing_is_no_effect)
{
	net_kit_add_fault("drop from=2");
	net_kit_add_fault("rate in=102400 out=102400");
	ck_assert_int_eq(check_seen(output, 0), -1);
	ck_assert_str_eq(net_refused.msg,
			 "its kernel does not show a limit of ours on what it sends");
}

TEST(a_limit_that_stayed_is_not_undone)
{
	net_kit_add_fault("drop from=2");
	ck_assert_int_eq(check_seen(output, 0), -1);
	ck_assert_str_eq(net_refused.msg,
			 "its kernel still shows a limit of ours on what it gets");
}

TEST(a_rule_that_stayed_is_not_undone)
{
	net_kit_add_fault("drop from=2");
	net_kit_add_fault("rate in=102400");
	ck_assert_int_eq(check_seen(output, 11), -1);
	ck_assert_str_eq(net_refused.msg, "its kernel still has the rules");
}
