/*
 * A stored undo journal opens in every later release. tests/data/runs/format-1.journal was written by
 * the code of commit bf9833d6, has an entry of each kind of that release, and is kept for good: if
 * a test here fails, mend the reader and not the file.
 */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "canned_cluster.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/fault/engine.h"
#include "runner/fault/limits.h"
#include "runner/fault/net.h"
#include "runner/fault/override_layer.h"
#include "runner/fault/saved_command.h"
#include "scratch.h"
#include "unit.h"

#define GUEST_ID "fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210"
#define IN_NETWORK(alias) \
	"\"NetworkSettings\":{\"Networks\":{\"net\":{\"Aliases\":[\"" alias "\"]}}}"

static struct journal *journal;
static struct undo_entries pending;

/* A copy, because opening writes to the file. */
static void open_kept(void)
{
	char *dir = scratch_dir(), *path = path_join(dir, "proj.journal");
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};
	FILE *copy = fopen(path, "w");

	ck_assert_ptr_nonnull(copy);
	ck_assert_msg(file_read("tests/data/runs/format-1.journal", 1 << 16, &text, &e) ==
			      0,
		      "%s", e.msg);
	ck_assert_uint_eq(fwrite(text.buf, 1, text.len, copy), text.len);
	ck_assert_int_eq(fclose(copy), 0);
	journal = journal_open(path, &e);
	ck_assert_msg(journal != NULL, "%s", e.msg);
	journal_list(journal, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	strbuf_release(&text);
	free(path);
	free(dir);
}

static void close_kept(void)
{
	undo_entries_release(&pending);
	journal_close(journal);
}

static const struct undo_entry *entry_of(enum undo undo)
{
	size_t i = 0;

	while (i < pending.len && pending.item[i].undo != undo)
		i++;
	ck_assert_msg(i < pending.len, "no entry '%s'", undo_name(undo));
	return &pending.item[i];
}

static void check_ids(const struct ids *ids, const char *want)
{
	struct strbuf text = STRBUF_INIT;

	ids_text(ids, &text);
	ck_assert_str_eq(strbuf_text(&text), want);
	strbuf_release(&text);
}

/* Entry 5 was reverted. */
static const struct undo_entry kept[] = {
	{1, UNDO_JOIN_NETWORK, NO_NODE, NULL, false, 0},
	{2, UNDO_ADOPTED, NO_NODE, NULL, true, 0},
	{3, UNDO_TOPIC, NO_NODE, NULL, true, 0},
	{4, UNDO_GROUP, NO_NODE, NULL, true, 0},
	{6, UNDO_START, 2, NULL, false, 0},
	{7, UNDO_UNPAUSE, 3, NULL, false, 0},
	{8, UNDO_NET, 3, NULL, false, 0},
	{9, UNDO_RECONNECT, 1, NULL, false, 0},
	{10, UNDO_CPU, 2, NULL, false, 0},
	{11, UNDO_MEMORY, 3, NULL, false, 0},
	{12, UNDO_DISK_FILLER, 2, NULL, false, 0},
	{13, UNDO_READONLY, 3, NULL, false, 0},
	{14, UNDO_CONFIG, NO_NODE, NULL, false, 0},
	{15, UNDO_REPLICAS, NO_NODE, NULL, false, 0},
	{16, UNDO_COMMAND, 2, NULL, false, 0},
	{17, UNDO_ENGINE, NO_NODE, NULL, true, 0},
};

SUITE(.setup = open_kept, .teardown = close_kept, .timeout = 30);

TEST(every_entry_is_pending_with_its_kind_and_node)
{
	ck_assert_uint_eq(pending.len, ARRAY_LEN(kept));
	for (size_t i = 0; i < pending.len; i++) {
		ck_assert_int_eq(pending.item[i].number, kept[i].number);
		ck_assert_int_eq(pending.item[i].undo, kept[i].undo);
		ck_assert_int_eq(pending.item[i].node, kept[i].node);
		ck_assert_int_eq(pending.item[i].in_doubt, kept[i].in_doubt);
	}
}

TEST(names_and_commands_are_read)
{
	struct err e = {0};
	char *command = saved_command_expand(entry_of(UNDO_COMMAND)->detail, &e);
	struct engine_undo_entry engine;

	ck_assert_str_eq(entry_of(UNDO_TOPIC)->detail, "payments");
	ck_assert_str_eq(entry_of(UNDO_GROUP)->detail, "billing");
	ck_assert_pstr_eq(command, "rm -f ~/hold\necho \"100% of $HOSTNAME\"");
	ck_assert(engine_undo_entry_read(entry_of(UNDO_ENGINE)->detail, &engine));
	ck_assert_str_eq(engine.host, "east");
	ck_assert_str_eq(engine.script, "sudo systemctl start docker");
	check_ids(&engine.nodes, "2,3");
	engine_undo_entry_release(&engine);
	free(command);
}

TEST(a_network_fault_is_read)
{
	struct net_fault fault;

	ck_assert(net_fault_parse(entry_of(UNDO_NET)->detail, &fault));
	ck_assert_int_eq(fault.kind, NET_LOSS);
	ck_assert_int_eq(fault.listener, NET_REPLICATION);
	ck_assert_int_eq(fault.ppm, 250000);
	check_ids(&fault.from, "1,2");
	net_fault_release(&fault);
}

TEST(limits_and_disk_faults_are_read)
{
	struct limit_detail cpu, memory;

	limit_read(entry_of(UNDO_CPU)->detail, &cpu);
	ck_assert_int_eq(cpu.want, 500000000);
	ck_assert_int_eq(cpu.original.cpu_quota_us, 150000);
	ck_assert_int_eq(cpu.original.cpu_period_us, 100000);
	ck_assert_int_eq(cpu.original.memory_swap_bytes, -1);
	limit_read(entry_of(UNDO_MEMORY)->detail, &memory);
	ck_assert_int_eq(memory.want, 268435456);
	ck_assert_int_eq(memory.original.nano_cpus, 2000000000);
	ck_assert_int_eq(memory.original.memory_bytes, 1073741824);
	ck_assert_int_eq(memory.original.memory_swap_bytes, 2147483648);
	ck_assert_int_eq(undo_detail_num(entry_of(UNDO_MEMORY)->detail, "ran", -1), 0);
	ck_assert_int_eq(undo_detail_num(entry_of(UNDO_DISK_FILLER)->detail, "leave", -1),
			 1048576);
	ck_assert_int_eq(undo_detail_num(entry_of(UNDO_DISK_FILLER)->detail, "ran", -1),
			 1);
	ck_assert_int_eq(undo_detail_num(entry_of(UNDO_READONLY)->detail, "ran", -1), 1);
}

static void check_override(enum undo undo, const char *thing, const char *before,
			   const char *mine)
{
	struct override_layer o;

	ck_assert(override_layer_parse(entry_of(undo)->detail, &o));
	ck_assert_str_eq(o.thing, thing);
	ck_assert_pstr_eq(o.before, before);
	ck_assert_pstr_eq(o.mine, mine);
	override_layer_release(&o);
}

TEST(previous_settings_and_replicas_are_read)
{
	check_override(UNDO_CONFIG, "payments/min.insync.replicas", NULL, "1");
	check_override(UNDO_REPLICAS, "payments/0", "1,2,3", "3,1");
}

/* ---- entries whose readers are private: what is asked of Docker shows their values ---- */

/* Reverts the entry of this kind, and checks what is reported. */
static void revert(int (*function)(struct undo_job *job, struct err *e), enum undo undo,
		   const char *want)
{
	struct undo_job job = {.cluster = canned.cluster,
			       .journal = journal,
			       .undo_entry = entry_of(undo),
			       .text = STRBUF_INIT};

	if (job.undo_entry->node != NO_NODE)
		job.node = canned.node;
	ck_assert_msg(function(&job, &canned.err) == 0, "%s", canned.err.msg);
	ck_assert_str_eq(strbuf_text(&job.text), want);
	strbuf_release(&job.text);
}

static void check_asked(const char *start, const char *text)
{
	bool found = false;

	for (size_t i = 0; i < canned_count(); i++)
		found |= str_starts(canned_request(i), start) &&
			 strstr(canned_request(i), text);
	ck_assert_msg(found, "no request '%s' with '%s'", start, text);
}

static void open_with_docker(void)
{
	open_kept();
	canned_open();
}

static void close_with_docker(void)
{
	canned_close();
	close_kept();
}

SUITE(.setup = open_with_docker, .teardown = close_with_docker, .timeout = 30);

TEST(a_node_is_connected_with_its_saved_alias)
{
	canned_state_once(true, "\"NetworkSettings\":{\"Networks\":{}}");
	canned_state(true, IN_NETWORK("kafka1"));
	canned_on("POST", "/networks/net/connect", 200, NULL);
	revert(undo_disconnect, UNDO_RECONNECT, "node 1 (kafka1) connected again");
	check_asked("POST /v1.41/networks/net/connect", "\"Aliases\":[\"kafka1\"]");
}

TEST(the_state_of_an_adopted_node_is_read)
{
	const struct adopted_state *found;
	int32_t node = NO_NODE;

	ck_assert_msg(cluster_recall(canned.cluster, entry_of(UNDO_ADOPTED)->detail,
				     &node, &canned.err) == 0,
		      "%s", canned.err.msg);
	ck_assert_int_eq(node, 1);
	found = docker_adopted_state(docker_cluster_of(canned.cluster), node);
	ck_assert_ptr_nonnull(found);
	ck_assert_int_eq(found->state, PROCESS_RUNNING);
	ck_assert_str_eq(found->container, CANNED_ID);
	ck_assert_pstr_eq(adopted_state_address(found, "net"), "10.1.0.4");
}

TEST(the_container_of_kchaos_leaves_the_network_that_it_joined)
{
	canned_on("GET", "/containers/" GUEST_ID "/json", 200,
		  "{\"Id\":\"" GUEST_ID
		  "\",\"Name\":\"/me\",\"State\":{\"Running\":true}," IN_NETWORK(
			  "kchaos-guest") "}");
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	revert(undo_join_network, UNDO_JOIN_NETWORK,
	       "container 'me' has left network 'net'");
	check_asked("POST /v1.41/networks/net/disconnect", GUEST_ID);
}
