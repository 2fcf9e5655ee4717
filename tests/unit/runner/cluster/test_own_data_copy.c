/* The container that copies the user's data, and the line that reports it. */
#include "base/mem.h"
#include "base/str.h"
#include "data_kit.h"
#include "unit.h"

#include <jansson.h>

#define DB     DATA_DB("./pg:" DATA_PG)
#define CREATE "/containers/create"
#define START  "/containers/c/start"
#define WAIT   "/containers/c/wait"
#define STATE  "/containers/c/json"
#define RUNS   "{'Id':'c','State':{'Status':'running','Running':true}}"

/* What Docker was asked for. */
static json_t *created;
static size_t removed;

static void setup(void)
{
	data_kit_open();
	created = json_array();
	removed = 0;
}

static void teardown(void)
{
	json_decref(created);
	data_kit_close();
}

static void reply_once(const char *path, int status, const char *body)
{
	fake_engine_on(data_kit.fake, "POST", path,
		       &(struct fake_reply){.status = status, .body = body, .times = 1});
}

static int fill(enum data_mode mode)
{
	int rc;

	data_kit_on("POST", CREATE, 201, "{'Id':'c'}");
	data_kit_on("POST", START, 204, "");
	data_kit_on("POST", WAIT, 200, "{'StatusCode':0}");
	data_kit_on("GET", STATE, 200, RUNS);
	ck_assert_msg(data_kit_plan(mode) == 0, "%s", data_kit.err.msg);
	for (size_t i = 1; i <= data_kit.data.len; i++) {
		char *path = xasprintf("/volumes/proj_data-up-%zu", i);

		data_kit_on("GET", path, 200, "{'Name':'v','Mountpoint':'/volume'}");
		free(path);
	}
	rc = own_data_fill(&data_kit.startup, &data_kit.data, &data_kit.err);
	for (size_t i = 0; i < fake_engine_count(data_kit.fake); i++) {
		const char *request = fake_engine_request(data_kit.fake, i);

		if (strstr(request, CREATE))
			json_array_append_new(created,
					      json_loads(strchr(request, '{'), 0, NULL));
		removed += str_starts(request, "DELETE") &&
			   strstr(request, "/containers/");
	}
	return rc;
}

static json_t *member(size_t container, const char *key)
{
	json_t *o = json_array_get(created, container), *own = json_object_get(o, key);

	return own ? own : json_object_get(json_object_get(o, "HostConfig"), key);
}

/* `want` is JSON without quotes. */
static void assert_member(size_t container, const char *key, const char *want)
{
	char *text = json_dumps(member(container, key), JSON_COMPACT | JSON_ENCODE_ANY);
	struct strbuf got = STRBUF_INIT;

	for (const char *at = text; at && *at; at++)
		if (*at != '"')
			strbuf_addch(&got, *at);
	ck_assert_str_eq(strbuf_text(&got), want);
	strbuf_release(&got);
	free(text);
}

#define TO "{Type:volume,Source:proj_data-up-1,Target:/to}"

static const struct {
	const char *file, *mounts;
} originals[] = {
	{DATA_DB("/nowhere/pg:" DATA_PG),
	 "[" TO ",{Type:bind,Source:/nowhere/pg,Target:/from,ReadOnly:true}]"},
	{DATA_DB("{type: volume, source: pg, target: " DATA_PG
		 ", volume: {subpath: a}}") "volumes: {pg: {external: true}}\n",
	 "[" TO
	 ",{Type:volume,Source:pg,Target:/from,ReadOnly:true,VolumeOptions:{NoCopy:true,Subpath:a}}]"},
};

SUITE(.setup = setup, .teardown = teardown);

LOOP_TEST(the_original_is_only_read, ARRAY_LEN(originals))
{
	data_kit_on("GET", "/volumes/pg", 200, "{'Name':'pg'}");
	data_kit_load(originals[_i].file);
	ck_assert_msg(fill(DATA_COPY) == 0, "%s", data_kit.err.msg);
	ck_assert_uint_eq(json_array_size(created), 1);
	assert_member(0, "Mounts", originals[_i].mounts);
	assert_member(0, "Binds", "");
	assert_member(0, "NetworkMode", "none");
	assert_member(0, "Env", "[MAX_KIB=4194304,OWNER=,DATA=\\n]");
	ck_assert_uint_eq(json_array_size(member(0, "Entrypoint")), 4);
	ck_assert_uint_eq(removed, 1);
}

TEST(an_empty_start_leaves_out_only_the_data)
{
	data_kit_load(DATA_DB("./pg:/var/lib/postgresql"));
	ck_assert_int_eq(fill(DATA_EMPTY), 0);
	ck_assert_pstr_eq(json_string_value(json_array_get(member(0, "Entrypoint"), 4)),
			  "/data");
}

TEST(the_copy_belongs_to_the_user_of_the_service_or_else_of_its_image)
{
	data_kit_on("GET", "/images/postgres/json", 200, "{'Config':{'User':'70'}}");
	data_kit_load(DB "  db2: {image: postgres, user: me, volumes: [./b:" DATA_PG
			 "]}\n");
	ck_assert_int_eq(fill(DATA_COPY), 0);
	assert_member(0, "Env", "[MAX_KIB=4194304,OWNER=70,DATA=\\n]");
	assert_member(1, "Env", "[MAX_KIB=4194304,OWNER=me,DATA=\\n]");
}

LOOP_TEST(a_file_or_a_part_of_a_copy_is_bound_by_its_path, 2)
{
	const struct mount_map *m;

	if (_i)
		reply_once(WAIT, 200, "{\"StatusCode\":72}");
	data_kit_load(_i ? DATA_DB("./shop.db:/a") : DATA_DB("./src/b:/a:ro, ./src:/b"));
	ck_assert_msg(fill(DATA_COPY) == 0, "%s", data_kit.err.msg);
	m = data_kit_service("db")->spec.mounts;
	ck_assert_int_eq(m->kind, MOUNT_BIND);
	ck_assert_str_eq(m->source, _i ? "/volume/file" : "/volume/b");
	ck_assert_int_eq(m->is_read_only, !_i);
}

LOOP_TEST(a_folder_that_does_not_exist_is_not_created, 2)
{
	reply_once(CREATE, 400,
		   _i ? "{\"message\":\"bind source path does not exist\"}"
		      : "{\"message\":\"no such file or directory\"}");
	data_kit_load(DB);
	ck_assert_int_eq(fill(DATA_COPY), 0);
	assert_member(1, "Mounts", "[" TO "]");
	ck_assert_str_eq(strbuf_text(&data_kit.reported),
			 "your data: the run has empty volumes instead of ./pg (db)");
}

LOOP_TEST(data_that_needs_its_disk_is_left_out_unless_other_data_belongs_to_it, 2)
{
	reply_once(WAIT, 200, "{\"StatusCode\":71}");
	data_kit_load(
		_i ? "  db: {image: mysql, volumes: [./a:/var/lib/mysql, ./b:/bitnami/mysql/data]}\n"
		   : "  db: {image: mysql, volumes: [./a:/var/lib/mysql]}\n");
	ck_assert_int_eq(fill(DATA_COPY), -_i);
	ck_assert_ptr_nonnull(
		strstr(_i ? data_kit.err.msg : strbuf_text(&data_kit.reported),
		       "a disk that ignores letter case"));
	ck_assert_uint_eq(json_array_size(member(1, "Entrypoint")), _i ? 0 : 5);
}

LOOP_TEST(without_tools_the_image_of_a_node_on_that_host_copies, 4)
{
	reply_once(CREATE, 201, "{\"Id\":\"bare\"}");
	data_kit_on("POST", "/containers/bare/start", _i ? 204 : 500, "");
	data_kit_on("POST", "/containers/bare/wait", 200, "{'StatusCode':127}");
	data_kit_on("GET", "/containers/bare/json", 200, RUNS);
	data_kit_load(DB);
	data_kit_service("kafka1")->host = _i == 2;
	data_kit_service("kafka1")->left_out = _i == 3 ? xstrdup("unwanted") : NULL;
	ck_assert_int_eq(fill(DATA_COPY), 0);
	assert_member(0, "Image", "postgres");
	assert_member(1, "Image", _i < 2 ? "apache/kafka:4.3.1" : "postgres");
	ck_assert_uint_eq(removed, 2);
}

static const struct {
	const char *path;
	int status;
	const char *reply, *words;
	size_t created, removed;
} failures[] = {
	{CREATE, 400, "{'message':'denied'}", "denied", 1, 0},
	{CREATE, 400, "{'message':'it does not exist'}", "does not exist", 2, 0},
	{START, 500, "{'message':'no shell'}", "no shell", 2, 2},
	{WAIT, 500, "{'message':'broken'}", "broken", 1, 1},
	{WAIT, 404, "{'message':'No such container'}", "cannot copy ./pg", 1, 1},
	{WAIT, 200, "{'StatusCode':70}", "more than 4 GiB", 1, 1},
	{WAIT, 200, "{'StatusCode':1}", "exit code 1: disk full;", 1, 1},
};

LOOP_TEST(a_copy_that_fails_ends_the_start, ARRAY_LEN(failures))
{
	data_kit_on("POST", failures[_i].path, failures[_i].status, failures[_i].reply);
	data_kit_on("GET", "/containers/c/logs", 200, "2026-01-01T00:00:00Z disk full\n");
	data_kit_load(DB);
	ck_assert_int_eq(fill(DATA_COPY), -1);
	ck_assert_int_eq(data_kit.err.code, CODE_DATA_NOT_COPIED);
	ck_assert_msg(strstr(data_kit.err.msg, failures[_i].words), "%s",
		      data_kit.err.msg);
	ck_assert_uint_eq(json_array_size(created), failures[_i].created);
	ck_assert_uint_eq(removed, failures[_i].removed);
	ck_assert_uint_eq(data_kit.reported.len, 0);
}

LOOP_TEST(a_long_copy_is_awaited_unless_the_start_is_interrupted, 2)
{
	fake_engine_on(data_kit.fake, "POST", WAIT,
		       &(struct fake_reply){.chunk = 1, .stays_open = true, .times = 1});
	atomic_store(&data_kit.cluster.stop, _i);
	data_kit_load(DB);
	ck_assert_int_eq(fill(DATA_COPY), -_i);
	ck_assert_int_eq(data_kit.err.kind == ERR_INTERRUPTED, _i);
	ck_assert_int_eq(data_kit.reported.len == 0, _i);
	ck_assert_uint_eq(removed, 1);
}

static const struct {
	const char *state;
	int status, rc;
} late[] = {
	{RUNS, 200, 0},
	{"{'Id':'c','State':{'Status':'exited','ExitCode':0}}", 200, 0},
	{"{'Id':'c','State':{'Status':'exited','ExitCode':1}}", 200, -1},
	{"{'message':'No such container'}", 404, -1},
	{"{}", 500, -1},
};

LOOP_TEST(a_busy_docker_daemon_does_not_fail_the_copy, ARRAY_LEN(late))
{
	fake_engine_on(data_kit.fake, "POST", WAIT,
		       &(struct fake_reply){.never = true, .times = _i == 0});
	data_kit_on("GET", STATE, late[_i].status, late[_i].state);
	data_kit_load(DB);
	ck_assert_msg(fill(DATA_COPY) == late[_i].rc, "%s", data_kit.err.msg);
}

static const struct {
	enum data_mode mode;
	const char *file, *line;
	size_t copies;
} lines[] = {
	{DATA_COPY, "", "", 0},
	{DATA_AS_COMPOSE, DB, "", 0},
	{DATA_IN_PLACE, DB, "your data: used in place: ./pg (db)", 0},
	{DATA_COPY,
	 DATA_DB("./pg:" DATA_PG
		 ", ./wal:/wal, ./out:/out") "  redis: {image: redis, volumes: [./used:/data]}\n",
	 "your data: the run works on copies of ./pg (db), ./wal (db), ./out (db); "
	 "the run has empty volumes instead of ./used (redis, in use by container theirs)",
	 4},
	{DATA_COPY, DATA_DB("./a.db:/a, ./c.conf:/c:ro"),
	 "your data: the run works on copies of ./a.db (db)", 1},
};

LOOP_TEST(one_line_says_what_happens_to_each_place, ARRAY_LEN(lines))
{
	data_kit_file("a.db");
	data_kit_file("c.conf");
	data_kit_on("GET", "/containers/json", 200,
		    DATA_THEIRS(DATA_BIND("@/used", "/x")));
	data_kit_load(lines[_i].file);
	ck_assert_int_eq(fill(lines[_i].mode), 0);
	ck_assert_str_eq(strbuf_text(&data_kit.reported), lines[_i].line);
	ck_assert_uint_eq(json_array_size(created), lines[_i].copies);
}
