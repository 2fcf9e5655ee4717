/* Where a mount leads, who else writes there, and which volumes may be removed. */
#include "base/file.h"
#include "base/mem.h"
#include "data_kit.h"
#include "runner/cluster/storage.h"
#include "unit.h"

#include <unistd.h>

#define OURS(key) \
	"'Labels':{'io.kchaos.project':'proj','com.docker.compose.volume':'" key "'}"
#define TMPFS ",'Driver':'local','Options':{'type':'tmpfs','device':'tmpfs'}"
#define HEX   "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static const struct {
	/* `place` NULL: that of its name */
	const char *name, *members, *place;
	bool is_own, is_removable;
} volumes[] = {
	{"proj_v", OURS("v"), NULL, true, true},
	{"proj_v", OURS("v") ",'Driver':'local'", NULL, true, true},
	{"proj_v", "'Labels':{'io.kchaos.project':'proj'}", NULL, true, true},
	{"proj_v", "'Labels':{'io.kchaos.project':'other'}", NULL, false, true},
	{"proj_v",
	 "'Labels':{'com.docker.compose.project':'proj','com.docker.compose.volume':'v'}",
	 NULL, false, false},
	{"proj_v", "'Labels':null" TMPFS, NULL, false, false},
	{"fixed", OURS("v"), NULL, false, false},
	{"fixed", OURS("v") TMPFS, NULL, true, true},
	{"proj_v", OURS("v") ",'Driver':'rclone','Options':{'device':'d'}", NULL, false,
	 false},
	{"proj_v", OURS("v") ",'Options':{'type':'nfs','device':':/d'}", "device::/d",
	 false, true},
	{"proj_v",
	 OURS("v") ",'Options':{'type':'tmpfs','o':'bind','device':'/nowhere/'}",
	 "/nowhere", false, true},
	{HEX, "'Labels':null", NULL, true, false},
	{HEX "x", "'Labels':null", NULL, false, false},
	{"abc", "'Labels':null", NULL, false, false},
	{HEX, "'Driver':'rclone'", NULL, false, false},
	{HEX, "'Options':{'device':'d'}", "device:d", false, false},
};

SUITE(.setup = data_kit_open, .teardown = data_kit_close);

LOOP_TEST(only_volumes_that_kchaos_has_created_are_removable, ARRAY_LEN(volumes))
{
	struct mount_map m = {.kind = MOUNT_VOLUME, .source = xstrdup(volumes[_i].name)};
	char *json = xasprintf("{'Name':'%s',%s}", m.source, volumes[_i].members);
	char *path = xasprintf("/volumes/%s", m.source),
	     *named = xasprintf("volume:%s", m.source);
	struct storage s;

	data_kit_on("GET", path, 200, json);
	data_kit_on(
		"GET", "/containers/json", 200,
		"[{'Labels':{'io.kchaos.project':'proj'},'Mounts':[{'Type':'volume','Name':'" HEX
		"'}]},"
		"{'Mounts':[{'Type':'volume','Name':'other'},{'Type':'tmpfs'}]}]");
	ck_assert_int_eq(storage_of_mount(data_kit.engine, "proj", &m, &s, &data_kit.err),
			 0);
	ck_assert_str_eq(s.place, volumes[_i].place ? volumes[_i].place : named);
	ck_assert_int_eq(s.is_own, volumes[_i].is_own);
	ck_assert_int_eq(volume_is_removable(&s.volume), volumes[_i].is_removable);
	storage_release(&s);
	FREE_TEXTS(m.source, json, path, named);
}

TEST(folders_of_one_volume_are_different_places)
{
	char name[] = HEX, folder[] = "a";
	struct mount_map m = {.kind = MOUNT_VOLUME, .source = name, .subpath = folder};
	struct storage s;

	data_kit_on("GET", "/volumes/" HEX, 404, "{'message':'no such volume'}");
	ck_assert_int_eq(storage_of_mount(data_kit.engine, "proj", &m, &s, &data_kit.err),
			 0);
	ck_assert_str_eq(s.place, "volume:" HEX "/a");
	ck_assert(!s.is_own);
	storage_release(&s);
}

#define SAME DATA_BIND("@/pg", "/x")

static const struct {
	const char *state, *mounts, *labels;
	/* of its inspection */
	int status;
	/* -1: an error */
	int uses;
} others[] = {
	{"running", SAME "," DATA_BIND("@/a", "/a"), "", 200, 1},
	{"paused", SAME, "", 200, 1},
	{"exited", SAME, "", 200, 0},
	{"created", SAME, "", 200, 0},
	{"dead", SAME, "", 200, 0},
	{"running", "{'Type':'bind','Source':'@/pg','RW':false},{'Type':'tmpfs'}", "",
	 200, 0},
	{"running", DATA_BIND("@/link", "/x"), "", 200, 1},
	{"running", DATA_BIND("/host_mnt@/pg", "/x"), "", 200, 1},
	{"running", DATA_BIND("@/pg/a", "/x"), "", 200, 1},
	{"running", DATA_BIND("@/pg2", DATA_PG), "", 200, 0},
	{"running", DATA_BIND("@", "/x"), "", 200, 0},
	{"running", DATA_BIND("@", DATA_PG), "", 200, 1},
	{"running", DATA_BIND("@", DATA_PG), "", 404, 0},
	{"running", DATA_BIND("@", "/x"), "", 500, -1},
	{"running", "{'Type':'volume','Name':'broken'}", "", 200, -1},
	{"running", "", "'desktop.docker.io/binds/0/Source':'@/pg'", 200, 1},
	{"running", "", "'desktop.docker.io/binds/0/Source':'@/a'", 200, 0},
	{"running", "", "'desktop.docker.io/binds/0/Target':'@/pg','a/Source':'@/pg'",
	 200, 0},
};

LOOP_TEST(data_is_in_use_if_a_running_container_can_write_to_it, ARRAY_LEN(others))
{
	char *list = xasprintf(
		"[{'Id':'c','Names':['/theirs'],'State':'%s','Mounts':[%s],'Labels':{%s}},{'State':'running'}]",
		others[_i].state, others[_i].mounts, others[_i].labels);
	char *place = path_join(data_kit.dir, "pg"),
	     *alias = path_join(data_kit.dir, "link"), *user;

	data_kit_file("pg/file");
	ck_assert_int_eq(symlink(place, alias), 0);
	data_kit_on("GET", "/containers/json", 200, list);
	data_kit_on("GET", "/containers/c/json", others[_i].status,
		    others[_i].status == 404 ? "{'message':'No such container'}"
					     : "{'Id':'c','State':{}}");
	data_kit_on("GET", "/volumes/broken", 500, "{}");
	ck_assert_int_eq(storage_find_user(data_kit.engine, place, &user, &data_kit.err),
			 others[_i].uses < 0 ? -1 : 0);
	ck_assert_pstr_eq(user, others[_i].uses > 0 ? "theirs" : NULL);
	FREE_TEXTS(list, place, alias, user);
}
