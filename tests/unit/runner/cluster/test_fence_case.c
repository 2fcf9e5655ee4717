/* What becomes of a connection that leaves the project. */
#include "runner/cluster/fence_case.h"

#include "base/mem.h"
#include "unit.h"

static const struct {
	struct fence_case known;
	enum fence_decision decision;
} cases[] = {
	{{0}, FENCE_END_RUN},
	{{.is_of_guest = true}, FENCE_PASS},
	{{.is_allowed_by_user = true}, FENCE_PASS},
	{{.is_to_run = true}, FENCE_PASS},
	{{.is_allowed_by_user = true, .is_blocked_by_user = true}, FENCE_REFUSE},
	{{.is_unjudged = true}, FENCE_REFUSE},
	{{.is_over = true}, FENCE_FORGET},
	{{.awaits_program = true}, FENCE_FORGET},
	/* downloads */
	{{.is_starting = true, .installs = true}, FENCE_PASS_INSTALLER},
	{{.is_starting = true, .repeats_start = true}, FENCE_PASS_START},
	{{.is_starting = true}, FENCE_END_RUN},
	{{.installs = true, .repeats_start = true}, FENCE_END_RUN},
	{{.is_starting = true, .installs = true, .is_blocked_by_user = true},
	 FENCE_REFUSE},
	{{.is_starting = true,
	  .repeats_start = true,
	  .was_refused = true,
	  .is_unjudged = true},
	 FENCE_REFUSE},
};

LOOP_TEST(only_the_run_the_user_and_a_download_get_through, ARRAY_LEN(cases))
{
	ck_assert_int_eq(fence_decide(&cases[_i].known), cases[_i].decision);
}

static const struct {
	const char *command;
	bool installs;
} owners[] = {
	{"/usr/local/bin/python3.13 /usr/local/bin/pip install -r requirements.txt",
	 true},
	{"python -m pip --no-cache-dir install kafka-python", true},
	{"/usr/lib/apt/methods/https", true},
	{"npm ci", true},
	{"go run .", true},
	{"java -classpath /usr/share/maven/boot/plexus-classworlds-2.8.0.jar org.codehaus.plexus.classworlds.launcher.Launcher",
	 true},
	{"python3 /app/pipeline.py", false},
	{"node /app/node_modules/.bin/ts-node index.ts", false},
	{"/tmp/go-build12/b001/exe/main", false},
	{"curl -d order=1 https://x.invalid", false},
	{"java -jar app.jar", false},
};

LOOP_TEST(an_application_is_no_package_manager, ARRAY_LEN(owners))
{
	char *output = xasprintf("owner %s  \n", owners[_i].command);
	struct fence_look look = {0};

	fence_look_read(output, &look);
	ck_assert_int_eq(look.installs, owners[_i].installs);
	fence_look_release(&look);
	free(output);
}

TEST(the_name_with_the_port_fits_best)
{
	struct fence_connection c = {.to = "192.0.2.1", .port = 25};
	struct text_list names = {0};
	struct fence_look look = {0};

	fence_look_read(
		"name 192.0.2.1 hooks\nname 192.0.2.1 mail\nname 192.0.2.2 db\nname ;x y\n"
		"peer 10.0.0.2\nlistens\n",
		&look);
	ck_assert(look.listens && text_list_has(&look.peers, "10.0.0.2"));
	ck_assert_uint_eq(look.n_names, 3);
	text_list_add(&names, "db");
	text_list_add(&names, "hooks:80");
	ck_assert_ptr_null(fence_look_find(&look, &names, &c));
	text_list_add(&names, "hooks");
	text_list_add(&names, "mail:25");
	text_list_add(&names, "192.0.2.1");
	ck_assert_str_eq(fence_look_find(&look, &names, &c), "mail:25");
	text_list_release(&names);
	fence_look_release(&look);
}

TEST(a_name_stays_text)
{
	struct text_list names = {0};
	char *script;

	text_list_add(&names, "x'; reboot; '");
	text_list_add(&names, "mail.example:25");
	script = fence_look_script(25, &names);
	ck_assert_ptr_nonnull(strstr(script, "names='mail.example '"));
	text_list_release(&names);
	free(script);
}
