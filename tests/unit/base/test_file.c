#include "base/file.h"
#include "base/mem.h"
#include "scratch.h"
#include "unit.h"

#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

static char *dir;

static void make_dir(void)
{
	dir = scratch_dir();
}

/* Only what the tests below make: no need for a walk. */
static void remove_dir(void)
{
	static const char *const names[] = {"f", "f.tmp", "a/b/c", "a/b", "a", "d"};

	for (size_t i = 0; i < ARRAY_LEN(names); i++) {
		char *path = path_join(dir, names[i]);

		if (unlink(path) != 0)
			(void)rmdir(path);
		free(path);
	}
	ck_assert_int_eq(rmdir(dir), 0); /* nothing else was left behind */
	free(dir);
}

static char *in_dir(const char *name)
{
	return path_join(dir, name);
}

static void put(const char *path, const char *text)
{
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
}

static void holds(const char *path, const char *text)
{
	struct strbuf b = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_read(path, 1000000, &b, &e), 0);
	ck_assert_str_eq(strbuf_text(&b), text);
	strbuf_release(&b);
}

SUITE(.setup = make_dir, .teardown = remove_dir);

TEST(a_written_file_reads_back)
{
	char *path = in_dir("f");

	put(path, "first");
	holds(path, "first");
	put(path, "second, longer");
	holds(path, "second, longer");
	put(path, "");
	holds(path, "");
	free(path);
}

static const struct {
	size_t size, max;
	bool ok;
} sizes[] = {
	{0, 0, true},          {10, 10, true},        {11, 10, false},
	{16384, 16384, true},  {16385, 16384, false}, {40000, 40000, true},
	{40001, 40000, false},
};

LOOP_TEST(a_file_is_read_up_to_the_limit_and_no_further, ARRAY_LEN(sizes))
{
	char *path = in_dir("f"), *bytes = xcalloc(sizes[_i].size, 1);
	struct strbuf b = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, bytes, sizes[_i].size, &e), 0);
	ck_assert_int_eq(file_read(path, sizes[_i].max, &b, &e), sizes[_i].ok ? 0 : -1);
	if (sizes[_i].ok)
		ck_assert_uint_eq(b.len, sizes[_i].size);
	else
		ck_assert_int_eq(e.kind, ERR_USAGE);
	strbuf_release(&b);
	free(bytes);
	free(path);
}

static char *temporary_of(const char *path)
{
	return xasprintf("%s.kchaos-%ld", path, (long)getpid());
}

TEST(a_file_beside_it_and_the_permissions_stay)
{
	char *path = in_dir("f"), *beside = in_dir("f.tmp");
	struct stat st;

	put(beside, "mine");
	put(path, "old");
	ck_assert_int_eq(chmod(path, 0600), 0);
	put(path, "new");
	holds(beside, "mine");
	ck_assert_int_eq(stat(path, &st), 0);
	ck_assert_uint_eq(st.st_mode & 0777U, 0600);
	free(beside);
	free(path);
}

TEST(a_full_disk_leaves_the_old_file_and_no_half_one)
{
	char *path = in_dir("f"), *tmp = temporary_of(path), big[4096] = {0};
	struct rlimit before, small;
	struct err e = {0};

	put(path, "old");
	(void)signal(SIGXFSZ, SIG_IGN);
	ck_assert_int_eq(getrlimit(RLIMIT_FSIZE, &before), 0);
	small = (struct rlimit){.rlim_cur = 100, .rlim_max = before.rlim_max};
	ck_assert_int_eq(setrlimit(RLIMIT_FSIZE, &small), 0);
	ck_assert_int_eq(file_write_atomic(path, big, sizeof(big), &e), -1);
	(void)setrlimit(RLIMIT_FSIZE, &before);
	(void)signal(SIGXFSZ, SIG_DFL);
	ck_assert_msg(strstr(e.msg, "f': File too large") != NULL, "%s", e.msg);
	holds(path, "old");
	ck_assert(!file_exists(tmp));
	free(tmp);
	free(path);
}

TEST(a_directory_in_the_way_stays_and_the_temporary_goes)
{
	char *path = in_dir("d"), *tmp = temporary_of(path);
	struct err e = {0};

	ck_assert_int_eq(mkdir(path, 0755), 0);
	ck_assert_int_eq(file_write_atomic(path, "x", 1, &e), -1);
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
	ck_assert(!file_exists(tmp));
	free(tmp);
	free(path);
}

static const char *const deep[] = {"a/b/c", "a/b/c/", "a//b/c", "a/b/./c"};

LOOP_TEST(missing_parents_are_made_too, ARRAY_LEN(deep))
{
	char *path = in_dir(deep[_i]), *want = in_dir("a/b/c");
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs(path, &e), 0);
	ck_assert(file_exists(want));
	ck_assert_int_eq(file_make_dirs(path, &e), 0); /* again is no error */
	free(want);
	free(path);
}

static const struct {
	const char *path, *why;
} blocked[] = {
	{"f", ": a file of that name exists"},
	{"f/x", ": Not a directory"},
	{"f/x/y", ": Not a directory"},
};

LOOP_TEST(a_file_in_place_of_a_directory_is_an_error, ARRAY_LEN(blocked))
{
	char *file = in_dir("f"), *path = in_dir(blocked[_i].path);
	struct err e = {0};

	put(file, "x");
	ck_assert_int_eq(file_make_dirs(path, &e), -1);
	ck_assert_msg(strstr(e.msg, blocked[_i].why) != NULL, "%s", e.msg);
	free(path);
	free(file);
}

SUITE();

TEST(a_missing_file_is_named)
{
	struct strbuf b = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_read("/nowhere/x.yaml", 10, &b, &e), -1);
	ck_assert_str_eq(e.msg,
			 "cannot open '/nowhere/x.yaml': No such file or directory");
	ck_assert_int_eq(e.kind, ERR_USAGE);
}

TEST(a_directory_is_no_file)
{
	struct strbuf b = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_read("/tmp", 10, &b, &e), -1);
	ck_assert_str_eq(e.msg, "cannot read '/tmp': Is a directory");
}

/* /proc refuses new files even to root. */
TEST(a_folder_that_takes_no_files_is_an_error_of_the_environment)
{
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic("/proc/kchaos", "x", 1, &e), -1);
	ck_assert_int_eq(strncmp(e.msg, "cannot create '/proc/kchaos': ", 30), 0);
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
}

TEST(the_root_and_here_are_there_already)
{
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs("/", &e), 0);
	ck_assert_int_eq(file_make_dirs(".", &e), 0);
}

TEST(a_directory_without_a_name_is_refused)
{
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs("", &e), -1);
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
}

static const struct {
	const char *dir, *name, *want;
} joins[] = {
	{"a", "b", "a/b"}, {"a", "/b", "/b"},   {"", "b", "b"},
	{"/", "b", "//b"}, {"a/b", "", "a/b/"},
};

LOOP_TEST(paths_are_joined_unless_the_second_is_absolute, ARRAY_LEN(joins))
{
	char *got = path_join(joins[_i].dir, joins[_i].name);

	ck_assert_str_eq(got, joins[_i].want);
	free(got);
}

static const struct {
	const char *path, *want;
} parents[] = {{"a/b", "a"}, {"a/b/c", "a/b"}, {"a", "."},
	       {"", "."},    {"/a", "/"},      {"/", "/"}};

LOOP_TEST(the_directory_of_a_path, ARRAY_LEN(parents))
{
	char *got = path_dir(parents[_i].path);

	ck_assert_str_eq(got, parents[_i].want);
	free(got);
}

static const char *const ways[][3] = {
	{"/nowhere/a", "/nowhere/a/", "."},     {"/nowhere/a", "/nowhere/a/b/c", "b/c"},
	{"/nowhere/a", "/nowhere/ab", "../ab"}, {"/nowhere/a", "/", "../.."},
	{"/", "/nowhere", "nowhere"},           {"nowhere", "./.env", "../.env"},
};

LOOP_TEST(the_way_from_a_folder, ARRAY_LEN(ways))
{
	char *way = path_from_folder(ways[_i][0], ways[_i][1]);

	ck_assert_str_eq(way, ways[_i][2]);
	free(way);
}
