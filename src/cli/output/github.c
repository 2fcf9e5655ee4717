#include "cli/output/github.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "cli/output/console.h"
#include "runner/report/ci/github.h"
#include "runner/report/ci/summary.h"
#include "runner/review/review.h"

/* Other steps' and runs' sections stay. */
static int github_append_file(const char *path, const struct strbuf *text, struct err *e)
{
	FILE *f = fopen(path, "ae");
	int rc = 0;

	if (!f || fwrite(strbuf_text(text), 1, text->len, f) != text->len)
		rc = err_set_errno(e, CODE_FILE_WRITE, "cannot write '%s'", path);
	if (f && fclose(f) != 0 && rc == 0)
		rc = err_set_errno(e, CODE_FILE_WRITE, "cannot write '%s'", path);
	return rc;
}

static void github_append_summary(const char *section, const char *path)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err e = {0};

	github_fit_summary(section, GITHUB_SUMMARY_MOST, &text);
	strbuf_addch(&text, '\n');
	if (github_append_file(path, &text, &e) < 0)
		log_warning(CODE_SUMMARY, "github",
			    "%s: the job's summary lacks this run", e.msg);
}

void github_write_section_in_ci(const char *section)
{
	const char *summary = environment_text("GITHUB_STEP_SUMMARY");

	if (summary && *section)
		github_append_summary(section, summary);
}

static bool github_reads_commands(void)
{
	return str_is(environment_get("GITHUB_ACTIONS"), "true");
}

/* Standard output may be JSON for a program; GitHub reads commands from both streams. */
static void github_write(const struct strbuf *section, const struct strbuf *annotations)
{
	github_write_section_in_ci(strbuf_text(section));
	if (github_reads_commands())
		console_write_raw(stderr, strbuf_text(annotations), annotations->len);
}

void github_write_report_in_ci(const struct loaded_run *run)
{
	SCOPED(strbuf_release) struct strbuf section = STRBUF_INIT;
	SCOPED(strbuf_release) struct strbuf annotations = STRBUF_INIT;

	if (environment_text("GITHUB_STEP_SUMMARY"))
		report_markdown(&run->f, &run->v, &section);
	if (github_reads_commands())
		github_annotations(run, &annotations);
	github_write(&section, &annotations);
}

void github_write_diags_in_ci(const struct diags *d)
{
	SCOPED(strbuf_release) struct strbuf section = STRBUF_INIT;
	SCOPED(strbuf_release) struct strbuf annotations = STRBUF_INIT;

	summary_of_diags(d, &section);
	github_annotate_diags(d, &annotations);
	github_write(&section, &annotations);
}

void github_write_failure_in_ci(const char *scenario, const struct review *review,
				const struct compose *c, const char *error)
{
	SCOPED(strbuf_release) struct strbuf section = STRBUF_INIT;
	SCOPED(strbuf_release) struct strbuf annotations = STRBUF_INIT;
	SCOPED(text_free) char *shown = secret_mask(error);
	SCOPED(file_line_release) struct file_line at = review_blame(review, c, error);

	summary_of_failure(scenario, review, shown, &section);
	github_annotate_failure(scenario, review, at, shown, &annotations);
	github_write(&section, &annotations);
}
