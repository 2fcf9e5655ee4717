/* Where a node keeps its data, by its settings and its files. tests/live/faults/data.sh asks real nodes. */
#include "canned_cluster.h"
#include "runner/cluster/log_dirs.h"
#include "unit.h"

static const struct {
	const char *dirs, *dir, *metadata, *all;
} settings[] = {
	{" /a/ , /b b,,/a", NULL, NULL, "/a;/b b;"},
	{"/a", "/ignored", "/m/", "/a;/m;"},
	{NULL, "/one", "/one", "/one;"},
	{"relative,/", NULL, "too", ""},
};

SUITE(.setup = canned_open, .teardown = canned_close);

LOOP_TEST(settings_are_read_as_kafka_reads_them, ARRAY_LEN(settings))
{
	struct strbuf text = STRBUF_INIT;
	struct pair_list pairs = {0};
	struct text_list all = {0};
	struct log_dirs l = {0};

	if (settings[_i].dirs)
		pair_list_set(&pairs, "log.dirs", settings[_i].dirs);
	if (settings[_i].dir)
		pair_list_set(&pairs, "log.dir", settings[_i].dir);
	if (settings[_i].metadata)
		pair_list_set(&pairs, "metadata.log.dir", settings[_i].metadata);
	log_dirs_apply(&l, &pairs);
	log_dirs_all(&l, &all);
	for (size_t i = 0; i < all.len; i++)
		strbuf_addf(&text, "%s;", all.items[i]);
	ck_assert_str_eq(strbuf_text(&text), settings[_i].all);
	strbuf_release(&text);
	pair_list_release(&pairs);
	text_list_release(&all);
	log_dirs_release(&l);
}

static void node_without_settings(size_t formatted_defaults)
{
	struct strbuf tar = STRBUF_INIT;

	tar_write(&tar, "meta.properties", 0644, 0, 0, "x", 1);
	canned_on("GET", "/containers/proj-kafka1-1/json", 200,
		  "{\"Id\":\"c1\",\"State\":{\"Status\":\"exited\"},\"Config\":{}}");
	fake_engine_on(canned.engine, "GET", "/containers/c1/archive",
		       &(struct fake_reply){.body = tar.buf,
					    .len = tar.len,
					    .times = formatted_defaults});
	canned_on("GET", "/containers/c1/archive", 404, "{}");
	strbuf_release(&tar);
}

TEST(a_formatted_default_is_found_and_remembered)
{
	node_without_settings(1);
	for (int i = 0; i < 2; i++) {
		struct node_disk d;

		ck_assert_msg(
			cluster_disk(canned.cluster, canned.node, &d, &canned.err) == 0,
			"%s", canned.err.msg);
		ck_assert_str_eq(d.dir, "/tmp/kafka-logs");
		ck_assert_ptr_null(d.next);
		node_disk_release(&d);
	}
}

TEST(of_two_formatted_defaults_none_is_guessed)
{
	struct node_disk d;

	node_without_settings(2);
	ck_assert_int_lt(cluster_disk(canned.cluster, canned.node, &d, &canned.err), 0);
	ck_assert_int_eq(canned.err.code, CODE_NODE_FOLDER);
}
