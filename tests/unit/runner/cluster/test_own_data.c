/* Which mounts of the user's storage are replaced by volumes of the run. */
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose/service_files.h"
#include "data_kit.h"
#include "runner/cluster/user_mounts.h"
#include "unit.h"

#define DB        DATA_DB("./pg:" DATA_PG)
#define APP(keys) "  app: {image: app, " keys "}\n"
#define COPY(n)   "proj_data-up-" #n
#define DB_COPY   "db " COPY(1) ":" DATA_PG

static void assert_mounts(const char *want)
{
	const struct compose *c = data_kit.startup.compose;
	struct strbuf got = STRBUF_INIT;

	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		for (size_t i = 0; i < s->spec.n_mounts; i++) {
			const struct mount_map *m = &s->spec.mounts[i];
			const char *source = m->source ? m->source : "";
			bool is_inside = str_starts(source, data_kit.dir);

			ck_assert_int_eq(m->kind == MOUNT_BIND, *source == '/');
			strbuf_addf(&got, "%s%s %s%s%s%s:%s%s", got.len ? ", " : "",
				    s->name, is_inside ? "." : "",
				    source + (is_inside ? strlen(data_kit.dir) : 0),
				    m->subpath ? "/" : "", m->subpath ? m->subpath : "",
				    m->target, m->is_read_only ? ":ro" : "");
		}
	ck_assert_str_eq(strbuf_text(&got), want);
	strbuf_release(&got);
}

static void assert_plans(enum data_mode mode)
{
	ck_assert_msg(data_kit_plan(mode) == 0, "%s", data_kit.err.msg);
}

static const struct {
	const char *file, *mounts;
} projects[] = {
	{DB, DB_COPY},
	{"      KAFKA_LOG_DIRS: /l\n    volumes: [./log:/l]\n", "kafka1 " COPY(1) ":/l"},
	{"  app: {image: store, volumes: [./pg:/own]}\n", "app " COPY(1) ":/own"},
	/* nothing of the user's, or nothing that can be changed */
	{DATA_DB("pg:" DATA_PG) "volumes: {pg: {}}\n", "db proj_pg:" DATA_PG},
	{DATA_DB(DATA_PG), "db :" DATA_PG},
	{DATA_DB("./dir:" DATA_PG ":ro"), "db ./dir:" DATA_PG ":ro"},
	{APP("volumes: [/dev/null:/a]"), "app /dev/null:/a"},
	/* whatever the image, the path or the kind */
	{APP("volumes: [./file:/f, ./b:/backup]"),
	 "app " COPY(1) ":/f, app " COPY(2) ":/backup"},
	{APP("volumes: [v:/v]") "volumes: {v: {external: true}}\n", "app " COPY(1) ":/v"},
	/* Docker would create it */
	{APP("volumes: [./missing:/a:ro]"), "app " COPY(1) ":/a:ro"},
	/* the same place, one inside it, and one beside it */
	{DB APP("volumes: [./pg:/a, ./pg:/b:ro]"),
	 DB_COPY ", app " COPY(1) ":/a, app " COPY(1) ":/b:ro"},
	{DB APP("volumes: [./pg/a:/a, ./pg/b:/b:ro, ./pg2:/c]"),
	 DB_COPY ", app " COPY(1) "/a:/a, app " COPY(1) "/b:/b:ro, app " COPY(2) ":/c"},
	{APP("volumes: [./dir/file:/f, .:/a, ./dir:/d:ro]"),
	 "app " COPY(1) "/dir/file:/f, app " COPY(1) ":/a, app " COPY(1) "/dir:/d:ro"},
	/* a folder above the data */
	{DB APP("volumes: [.:/a]"),
	 DB_COPY ", app " COPY(2) ":/a, app " COPY(1) ":/a/pg"},
	{DB APP("volumes: [.:/a:ro]"), DB_COPY ", app ./.:/a:ro"},
	{APP("volumes: [./dir:/d, .:/a:ro]"),
	 "app " COPY(1) ":/d, app ./.:/a:ro, app " COPY(1) ":/a/dir:ro"},
	{DB APP("volumes: [.:/a, /a/pg]"), DB_COPY ", app " COPY(2) ":/a, app :/a/pg"},
	/* inherited mounts */
	{DB APP("volumes_from: [db]"), DB_COPY ", app " COPY(1) ":" DATA_PG},
	{DB APP("volumes_from: [db:ro]"), DB_COPY ", app " COPY(1) ":" DATA_PG ":ro"},
	{DB APP("volumes_from: [db:ro]") "  web: {image: app, volumes_from: [app]}\n",
	 DB_COPY ", app " COPY(1) ":" DATA_PG ":ro, web " COPY(1) ":" DATA_PG ":ro"},
	{DB APP("volumes_from: [db]") "  web: {image: app, volumes_from: [app:ro]}\n",
	 DB_COPY ", app " COPY(1) ":" DATA_PG ", web " COPY(1) ":" DATA_PG ":ro"},
	{DB APP("volumes_from: [db], volumes: [" DATA_PG "]"), DB_COPY ", app :" DATA_PG},
	{APP("volumes_from: [container:theirs]"), "app " COPY(1) ":" DATA_PG},
	{APP("volumes_from: [container:gone]"), ""},
};

SUITE(.setup = data_kit_open, .teardown = data_kit_close);

LOOP_TEST(no_service_can_write_to_the_users_data, ARRAY_LEN(projects))
{
	data_kit_file("file");
	data_kit_file("dir/file");
	data_kit_on("GET", "/images/store/json", 200,
		    "{'Config':{'Env':['BARE','PGDATA=/own']}}");
	data_kit_on("GET", "/containers/theirs/json", 200,
		    "{'Id':'c','State':{},'Mounts':[" DATA_BIND("@/pg", DATA_PG) "]}");
	data_kit_on("GET", "/containers/gone/json", 404,
		    "{'message':'No such container'}");
	data_kit_load(projects[_i].file);
	assert_plans(DATA_COPY);
	assert_mounts(projects[_i].mounts);
	for (size_t i = 0; i < fake_engine_count(data_kit.fake); i++)
		ck_assert(str_starts(fake_engine_request(data_kit.fake, i), "GET "));
}

TEST(a_mount_above_an_inherited_folder_does_not_hide_the_data_in_it)
{
	data_kit_on("GET", "/containers/theirs/json", 200,
		    "{'Id':'c','State':{},'Mounts':[" DATA_BIND("@", "/a/src") "]}");
	data_kit_load(DB APP("volumes_from: [container:theirs], volumes: [/a]"));
	assert_plans(DATA_COPY);
	assert_mounts(DB_COPY
		      ", app :/a, app " COPY(2) ":/a/src, app " COPY(1) ":/a/src/pg");
}

static const struct {
	const char *name, *file, *mounts;
} named[] = {
	{"./out", APP("volumes: [./out:/o, ./out/a:/a, ./b:/b]"),
	 "app ./out:/o, app ./out/a:/a, app " COPY(3) ":/b"},
	{"out/", APP("volumes: [.:/a]"), "app " COPY(1) ":/a, app ./out:/a/out"},
	{"v", APP("volumes: [v:/v]") "volumes: {v: {external: true}}\n", "app v:/v"},
	{"pipe", APP("volumes: [./pipe:/p]"), "app ./pipe:/p"},
	/* refused */
	{"typo", APP("volumes: [./out:/o]"), NULL},
	{"out", APP("volumes: [./out:/o, ./pipe:/p]"), NULL},
	{"out", APP("volumes: [./out:/o, /sys:/s]"), NULL},
};

LOOP_TEST(only_what_the_user_names_stays_in_place, ARRAY_LEN(named))
{
	struct text_list *names = &data_kit.cluster.opts.in_place;
	char *pipe = path_join(data_kit.dir, "pipe");

	ck_assert_int_eq(mkfifo(pipe, 0600), 0);
	text_list_add(names, named[_i].name);
	data_kit_load(named[_i].file);
	ck_assert_int_eq(data_kit_plan(DATA_COPY), named[_i].mounts ? 0 : -1);
	if (named[_i].mounts)
		assert_mounts(named[_i].mounts);
	text_list_release(names);
	free(pipe);
}

static const struct {
	const char *mount, *command, *option;
} judges[] = {
	{"./out:/o", "sort -u 'out/ids'", "--in-place ./out"},
	{".:/a", "sqlite3 shop.db 'select id from t.orders'", "--in-place shop.db"},
	{".:/a", "./check.sh http://api:8080/all.json", NULL},
	{"./out:/o", "sqlite3 shop.db", NULL},
	{".:/a:ro", "sqlite3 shop.db", NULL},
};

LOOP_TEST(no_verdict_rests_on_an_original_that_nothing_writes_to, ARRAY_LEN(judges))
{
	char *file = xasprintf(APP("volumes: ['%s']"), judges[_i].mount);
	char *before = realpath(".", NULL);

	data_kit_file("shop.db");
	data_kit_file("check.sh");
	data_kit_load(file);
	data_kit.cluster.opts.judges = judges[_i].command;
	ck_assert_int_eq(chdir(data_kit.dir), 0);
	ck_assert_int_eq(data_kit_plan(DATA_COPY), judges[_i].option ? -1 : 0);
	ck_assert_int_eq(chdir(before), 0);
	ck_assert(!judges[_i].option || strstr(data_kit.err.msg, judges[_i].option));
	FREE_TEXTS(file, before);
}

TEST(settings_are_still_read_from_a_folder_that_is_copied)
{
	data_kit_file("dir/server.properties");
	data_kit_load(APP("volumes: [./dir:/config]"));
	assert_plans(DATA_COPY);
	ck_assert(service_has_file(data_kit_service("app"), "/config/server.properties"));
}

/* Returns how many of its mounts were writable ones of the user; none is afterwards. */
static size_t assert_file_is_protected(const char *path)
{
	struct compose_opts opts = {.project = "proj"};
	struct user_mounts mounts = {.startup = &data_kit.startup};
	struct diags d = DIAGS_INIT;

	data_kit.startup.compose = compose_load(path, &opts, &d);
	diags_release(&d);
	if (!data_kit.startup.compose || data_kit_plan(DATA_COPY) < 0)
		return 0;
	for (size_t i = 0; i < data_kit.data.len; i++) {
		char *volume = xasprintf("/volumes/%s", data_kit.data.places[i].volume);

		data_kit_on("GET", volume, 404, "{'message':'no such volume'}");
		free(volume);
	}
	ck_assert_msg(user_mounts_read(&mounts, &data_kit.err) == 0, "%s",
		      data_kit.err.msg);
	for (size_t i = 0; i < mounts.len; i++)
		ck_assert_msg(mounts.items[i].mount.is_read_only, "%s: %s", path,
			      mounts.items[i].mount.target);
	user_mounts_release(&mounts);
	return data_kit.data.len;
}

TEST(no_project_of_the_tests_can_write_to_its_user)
{
	static const char *const patterns[] = {
		"compose/*.yaml", "compose/*/compose.yaml", "tests/data/*/*.y*ml",
		"tests/data/*/*/*.y*ml", "tests/data/*/*/*/*.y*ml"};
	size_t copies = 0;
	glob_t found;

	for (size_t i = 0; i < ARRAY_LEN(patterns); i++)
		/* NOLINTNEXTLINE(concurrency-mt-unsafe): the fake engine calls nothing of the kind */
		ck_assert_int_eq(glob(patterns[i], i ? GLOB_APPEND : 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		copies += assert_file_is_protected(found.gl_pathv[i]);
		data_kit_close();
		data_kit_open();
	}
	ck_assert_uint_ge(copies, 10);
	globfree(&found);
}

static const struct {
	/* `inspected` NULL: it does not exist */
	const char *declared, *inspected, *shown, *source;
	bool is_created;
} volumes[] = {
	{"external: true, name: proj_pg",
	 "{'Name':'proj_pg','Labels':{'io.kchaos.project':'proj'}}", "volume proj_pg",
	 "proj_pg", false},
	{"", "{'Name':'proj_pg'}", "volume proj_pg", "proj_pg", false},
	{"", "{'Name':'proj_pg','Labels':{'io.kchaos.project':'other'}}",
	 "volume proj_pg", "proj_pg", false},
	{"external: true", NULL, "volume pg", NULL, false},
	{"driver: rclone", NULL, "volume proj_pg", NULL, false},
	{"driver_opts: {type: nfs, device: ':/pg'}", NULL, "volume proj_pg", "proj_pg",
	 true},
	{"driver_opts: {o: bind, device: /nowhere/pg}", NULL, "/nowhere/pg",
	 "/nowhere/pg", false},
};

LOOP_TEST(a_volume_of_the_user_is_only_the_source_of_a_copy, ARRAY_LEN(volumes))
{
	char *file = xasprintf(DATA_DB("pg:" DATA_PG) "volumes: {pg: {%s}}\n",
			       volumes[_i].declared);

	if (volumes[_i].inspected)
		data_kit_on("GET", "/volumes/proj_pg", 200, volumes[_i].inspected);
	data_kit_load(file);
	assert_plans(DATA_COPY);
	assert_mounts(DB_COPY);
	ck_assert(!data_kit_service("db")->spec.mounts[0].no_copy);
	ck_assert_str_eq(data_kit.data.places[0].shown, volumes[_i].shown);
	ck_assert_pstr_eq(data_kit.data.places[0].source.source, volumes[_i].source);
	ck_assert(!data_kit.startup.compose->volumes[0].is_used);
	ck_assert_int_eq(data_kit.startup.compose->volumes[0].is_copied,
			 volumes[_i].is_created);
	free(file);
}

TEST(a_second_mount_of_the_folder_with_the_data_starts_empty_too)
{
	data_kit_load(DATA_DB("./pg:/var/lib") APP(
		"volumes: [./pg/postgresql:/a, ./pg/postgresql/data:/b:ro]"));
	assert_plans(DATA_EMPTY);
	ck_assert_uint_eq(data_kit.data.len, 1);
	ck_assert(data_kit.data.places[0].starts_empty);
	assert_mounts("db " COPY(1) ":/var/lib, app " COPY(1) "/postgresql:/a, app " COPY(
		1) "/postgresql/data:/b:ro");
}

static const enum data_mode in_place[] = {DATA_IN_PLACE, DATA_AS_COMPOSE};

LOOP_TEST(the_original_is_mounted_on_request, ARRAY_LEN(in_place))
{
	data_kit_load(DB APP("volumes: [.:/a]"));
	assert_plans(in_place[_i]);
	assert_mounts("db ./pg:" DATA_PG ", app ./.:/a");
	ck_assert_uint_eq(data_kit.startup.compose->n_volumes, 0);
}

LOOP_TEST(an_original_that_is_in_use_is_refused, ARRAY_LEN(in_place))
{
	data_kit_on("GET", "/containers/json", 200, DATA_THEIRS(DATA_BIND("@/pg", "/x")));
	data_kit_load(DB);
	ck_assert_int_eq(data_kit_plan(in_place[_i]), -1);
	ck_assert_int_eq(data_kit.err.code, CODE_DATA_IN_USE);
	ck_assert_ptr_nonnull(strstr(data_kit.err.msg, "'theirs'"));
}

LOOP_TEST(a_volume_has_its_fixed_name_only_in_place, 2)
{
	struct resource *pg;

	data_kit_load(
		DATA_DB("pg:" DATA_PG ", a:/a, ./b:/b") "volumes: {pg: {}, a: {}}\n");
	pg = data_kit.startup.compose->volumes;
	data_kit_on("GET", "/volumes/fixed", 200, "{'Name':'fixed'}");
	pg->fixed_name = xstrdup("fixed");
	assert_plans(_i ? DATA_IN_PLACE : DATA_COPY);
	assert_mounts(_i ? "db fixed:" DATA_PG ", db proj_a:/a, db ./b:/b"
			 : "db proj_pg:" DATA_PG ", db proj_a:/a, db " COPY(1) ":/b");
	ck_assert_str_eq(data_kit.startup.compose->volumes[0].name,
			 _i ? "fixed" : "proj_pg");
}

static const struct {
	enum data_mode mode;
	/* `empty`: of ./log, ./pg, ./wal, ./log2, ./redis and ./linked */
	const char *containers, *empty;
} uses[] = {
	{DATA_COPY, "[]", "------"},
	{DATA_EMPTY, "[]", "eeeee-"},
	{DATA_COPY, DATA_THEIRS(DATA_BIND("@/wal", "/x")), "-ee---"},
	{DATA_COPY, DATA_THEIRS(DATA_BIND("@/log", "/x")), "e--e--"},
};

LOOP_TEST(folders_that_belong_together_start_empty_together, ARRAY_LEN(uses))
{
	data_kit_on("GET", "/containers/json", 200, uses[_i].containers);
	data_kit_load("    volumes: [./log:/tmp/kafka-logs]\n"
		      "  db: {image: postgres, volumes: [./pg:" DATA_PG
		      ", ./wal:/wal, ./linked:/l]}\n"
		      "  node2: {image: app, volumes: [./log2:/tmp/kafka-logs]}\n"
		      "  redis: {image: redis, volumes: [./redis:/data]}\n");
	data_kit_service("node2")->is_kafka = true;
	assert_plans(uses[_i].mode);
	ck_assert_uint_eq(data_kit.data.len, strlen(uses[_i].empty));
	for (size_t i = 0; i < data_kit.data.len; i++)
		ck_assert_int_eq(data_kit.data.places[i].starts_empty,
				 uses[_i].empty[i] == 'e');
}

static const struct {
	int app_wave;
	const char *kafka, *server;
} sharers[] = {
	{1, "kafka1", "app"}, {0, "kafka1", "db"}, {1, "db", "db"}, {0, "app", "app"}};

LOOP_TEST(shared_data_belongs_to_kafka_or_to_the_service_that_starts_last,
	  ARRAY_LEN(sharers))
{
	data_kit_load(DB APP("volumes: [./pg:" DATA_PG
			     "]") "  web: {image: app, volumes: [./pg:/a]}\n");
	data_kit_service("db")->wave = 0;
	data_kit_service("app")->wave = sharers[_i].app_wave;
	data_kit_service("web")->wave = 2;
	data_kit_service(sharers[_i].kafka)->is_kafka = true;
	assert_plans(DATA_COPY);
	ck_assert_uint_eq(data_kit.data.len, 1);
	ck_assert_str_eq(data_kit.data.places[0].service->name, sharers[_i].server);
}

TEST(the_same_path_on_another_host_is_another_place)
{
	data_kit_load(DB APP("volumes: [./pg:/a, ./pg/b:/b, .:/c]"));
	data_kit_service("app")->host = 1;
	assert_plans(DATA_COPY);
	assert_mounts(DB_COPY ", app " COPY(2) "/pg:/a, app " COPY(
		2) "/pg/b:/b, app " COPY(2) ":/c");
	ck_assert(data_kit_service("db")->spec.mounts[0].no_copy);
}

TEST(nothing_is_copied_for_a_service_that_is_left_out)
{
	data_kit_load(DB);
	data_kit_service("db")->left_out = xstrdup("no image");
	assert_plans(DATA_COPY);
	ck_assert_uint_eq(data_kit.data.len, 0);
}

static const char *const questions[] = {"/volumes/pg", "/containers/theirs/json",
					"/images/postgres/json", "/containers/json"};

LOOP_TEST(any_error_of_docker_ends_the_start, ARRAY_LEN(questions))
{
	data_kit_on("GET", questions[_i], 500, "{'message':'broken'}");
	data_kit_on("GET", "/containers/theirs/json", 200, "{'Id':'c','State':{}}");
	data_kit_load("  db: {image: postgres, volumes: [pg:" DATA_PG
		      ", ./a:/a:ro], volumes_from: [kafka1, container:theirs]}\n"
		      "  web: {image: app}\nvolumes: {pg: {external: true}}\n");
	ck_assert_int_eq(data_kit_plan(_i % 2 ? DATA_COPY : DATA_IN_PLACE), -1);
	ck_assert_ptr_nonnull(strstr(data_kit.err.msg, "broken"));
	ck_assert_uint_eq(data_kit.startup.compose->n_volumes, 1);
}
