/* check_job.c - what `kchaos init --template ci` needs for a job that runs `kchaos check`. */
#include "application/cli/check_project.h"
#include "application/cli/check_text.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/arguments/products.h"
#include "cli/commands/init_ci.h"
#include "runner/scenario/body_file.h"

static bool check_job_read_project(struct init_ci *ci)
{
	SCOPED(check_project_release) struct check_project project = {};

	check_project_read(&project, ci->cli, ci->compose, &(struct text_list){});
	ci->has_application = project.has_application;
	ci->runs_as_it_is = project.first_broker != nullptr;
	return project.is_read;
}

static int check_job_write(const struct init_ci *ci, struct strbuf *out, struct err *e)
{
	const struct cli *cli = ci->cli;
	SCOPED(text_free) char *method = check_capitals(cli->value[OPTION_METHOD]);
	SCOPED(text_free) char *body = nullptr;
	struct check_request r = {.nodes = ci->nodes,
				  .url = cli->value[OPTION_URL],
				  .topic = cli->value[OPTION_TOPIC],
				  .method = method,
				  .key = cli->value[OPTION_KEY],
				  .body = cli->value[OPTION_BODY],
				  .arrives = cli->arrives};
	int rc = 0;

	*GROW(r.compose.items, r.compose.len) = path_from_folder(ci->dir, ci->compose);
	for (size_t i = 0; i < cli->more_compose.len; i++)
		*GROW(r.compose.items, r.compose.len) = path_from_folder(
			ci->dir, cli->more_compose.items[i]);
	for (size_t i = 0; rc == 0 && i < cli->headers.len; i++)
		rc = ci_read_header(cli->headers.items[i], &r.headers, e);
	if (rc == 0 && r.body && *r.body == '@') {
		r.body = body = body_file_read(r.body + 1, e);
		rc = body ? 0 : err_wrap(e, "option '--body'");
	}
	if (rc == 0)
		rc = check_text_write(&r, out, e);
	text_list_release(&r.compose);
	pair_list_release(&r.headers);
	return rc;
}

BEFORE_MAIN(check_job_register)
{
	cli_products.read_ci_project = check_job_read_project;
	cli_products.write_ci_check = check_job_write;
}
