#include "cli/output/github.h"

#include "base/log.h"
#include "base/str.h"
#include "cli/output/console.h"
#include "runner/report/ci/github.h"
#include "runner/report/ci/summary.h"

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

/* Standard output may be JSON for a program; GitHub reads commands from both streams. */
void github_write_report_in_ci(const struct loaded_run *run)
{
	const char *summary = environment_get("GITHUB_STEP_SUMMARY");
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	if (summary && *summary) {
		report_markdown(&run->f, &run->v, &text);
		github_append_summary(strbuf_text(&text), summary);
		strbuf_clear(&text);
	}
	if (str_is(environment_get("GITHUB_ACTIONS"), "true"))
		github_annotations(run, &text);
	console_write_raw(stderr, strbuf_text(&text), text.len);
}

void github_write_section_in_ci(const char *section)
{
	const char *summary = environment_get("GITHUB_STEP_SUMMARY");

	if (summary && *summary)
		github_append_summary(section, summary);
}
