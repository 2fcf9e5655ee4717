/*
 * many_reports.c - several reports of one run, as `kchaos report` prints them. It loads and analyses the run only once.
 *
 *     many_reports RUN FOLDER SHAPE...
 *
 * A shape is LANG.FORMAT, and names the file in FOLDER. The format `details` is md with --verbose. The format `pictures`
 * is what `kchaos describe -o` draws of each phase that began and of the end, each after a line with its index.
 */
#include "base/file.h"
#include "base/mem.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"
#include "runner/report/picture/cluster_picture.h"

#include <stdio.h>

enum { FIRST_SHAPE = 3 };

static int write_pictures(const struct report_request *t, struct strbuf *out,
			  UNUSED struct err *e)
{
	const struct findings *f = &t->runs->f;
	size_t n = f->run->header.plan.n_phases;

	for (size_t i = 0; i <= n && cluster_picture_is_known(f); i++) {
		if (i < n && !f->phases[i].begun)
			continue;
		strbuf_addf(out, "phase %zu\n", i);
		cluster_picture_svg(f, cluster_picture_at_phase(f, i), t->lang, out);
	}
	return 0;
}

static const struct format pictures = {.name = "pictures", .write = write_pictures};

static int write_shape(const struct loaded_run *run, const char *folder,
		       const char *shape, struct err *e)
{
	size_t dot = strcspn(shape, ".");
	const char *name = shape[dot] ? shape + dot + 1 : "";
	struct report_request request = {.runs = run,
					 .len = 1,
					 .is_verbose = strcmp(name, "details") == 0,
					 .width = live_columns()};
	const struct format *format =
		strcmp(name, pictures.name) == 0
			? &pictures
			: format_find(request.is_verbose ? "md" : name, e);
	char *lang = xstrndup(shape, dot), *path = xasprintf("%s/%s", folder, shape);
	struct strbuf text = STRBUF_INIT;
	int rc = format ? format_lang(lang, &request.lang, e) : -1;

	if (rc == 0)
		rc = format->write(&request, &text, e);
	if (rc == 0)
		rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	free(path);
	free(lang);
	return rc;
}

int main(int argc, char **argv)
{
	struct loaded_run *run;
	struct err e = {0};
	const char *dir;
	int rc;

	if (argc <= FIRST_SHAPE) {
		(void)fputs("usage: many_reports RUN FOLDER SHAPE...\n", stderr);
		return 2;
	}
	dir = argv[1];
	rc = loaded_runs_open(&run, &dir, 1, false, &e);
	if (rc == 0) {
		for (int i = FIRST_SHAPE; rc == 0 && i < argc; i++)
			rc = write_shape(run, argv[2], argv[i], &e);
		loaded_runs_close(run, 1);
	}
	if (rc < 0)
		(void)fprintf(stderr, "many_reports: %s\n", e.msg);
	return rc < 0;
}
