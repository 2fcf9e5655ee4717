#include "runner/report/render/converter.h"

#include "base/child.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "base/utf8.h"

#include <ftw.h>
#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

enum {
	CONVERTER_MS = 120 * 1000,

	CONVERTER_EXIT_MS = 1000,
	CONVERTED_BYTES = 256 << 20,
	COMPLAINT_CHARS = 200
};

static const char *const browsers[] = {
	"chromium",
	"chromium-browser",
	"google-chrome",
	"google-chrome-stable",
	"microsoft-edge",
	"/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
	"/Applications/Chromium.app/Contents/MacOS/Chromium",
	NULL};
static const char *const pandocs[] = {"pandoc", NULL}, *const rsvgs[] = {"rsvg-convert",
									 NULL};

#define BROWSER_ARGUMENTS                                                                                                       \
	"--headless --disable-gpu --disable-dev-shm-usage --no-first-run --use-mock-keychain --user-data-dir=\"$PWD/profile\" " \
	"--disable-background-networking --no-proxy-server '--host-resolver-rules=MAP * ~NOTFOUND' "
#define PRINT_INSTEAD "try '--format print', and print that from a browser"
#define SVG_INSTEAD   "try an SVG file"
#define PNG_INSTALL \
	"a PNG needs rsvg-convert or Chromium: 'apt install librsvg2-bin' or 'brew install librsvg'"

/* Of the rows of one format, the first whose program is there is used. */
static const struct converter {
	const char *format, *input, *output, *install;
	/* what to do if it fails */
	const char *instead;
	const char *const *programs;
	/* for a shell in the folder of the input */
	const char *arguments;
	/* the last line of a complete output; NULL: only the exit code tells */
	const char *last_line;
} converters[] = {
	{"pdf", "in.html", "out.pdf",
	 "a PDF needs Chromium or Chrome: 'apt install chromium'; or print the file of '--format print' from any browser",
	 PRINT_INSTEAD, browsers,
	 BROWSER_ARGUMENTS
	 "--no-pdf-header-footer --print-to-pdf=\"$PWD/out.pdf\" ./in.html",
	 "%%EOF"},
	{"docx", "in.md", "out.docx",
	 "a Word file needs pandoc: 'apt install pandoc' or 'brew install pandoc'",
	 PRINT_INSTEAD, pandocs,
	 "-f gfm-emoji --data-dir . --metadata-file metadata.yaml --lua-filter filter.lua in.md -o out.docx",
	 NULL},
	{"png", "in.svg", "out.png", PNG_INSTALL, SVG_INSTEAD, rsvgs,
	 "--zoom 2 -o out.png in.svg", NULL},
	/* The first line of the SVG has its size. */
	{"png", "in.svg", "out.png", PNG_INSTALL, SVG_INSTEAD, browsers,
	 BROWSER_ARGUMENTS
	 "--hide-scrollbars --force-device-scale-factor=2 --screenshot=\"$PWD/out.png\" "
	 "--window-size=\"$(read -r tag <in.svg; tag=${tag#*viewBox=?0 0 }; tag=${tag%%?>*}; echo \"${tag% *},${tag#* }\")\" ./in.svg",
	 "D\xae"
	 "B`\x82"},
};

static bool converter_is_in_path(const char *program)
{
	const char *path = environment_get("PATH");
	char *dirs = xstrdup(path ? path : ""), *rest = dirs;
	bool is = false;

	while (rest && !is) {
		char *file = path_join(strsep(&rest, ":"), program);

		is = access(file, X_OK) == 0;
		free(file);
	}
	free(dirs);
	return is;
}

static const char *converter_program(const struct converter *c)
{
	for (const char *const *program = c->programs; *program; program++)
		if (converter_is_in_path(*program))
			return *program;
	return NULL;
}

/* NULL: the format needs none. */
static const struct converter *converter_of(const char *format)
{
	const struct converter *c = NULL;

	for (size_t i = 0; i < ARRAY_LEN(converters); i++)
		if (strcmp(converters[i].format, format) == 0 &&
		    !(c && converter_program(c)))
			c = &converters[i];
	return c;
}

int converter_check(const char *format, struct err *e)
{
	const struct converter *c = converter_of(format);

	return !c || converter_program(c) ? 0
					  : err_set(e, CODE_CONVERTER, "%s", c->install);
}

static int converter_fail(const struct converter *c, const char *program, const char *dir,
			  struct err *e)
{
	char *path = path_join(dir, "log");
	struct strbuf log = STRBUF_INIT;
	struct err unread = {0};
	const char *line;
	size_t len;

	(void)file_read(path, CONVERTED_BYTES, &log, &unread);
	line = str_last_line(strbuf_text(&log), &len);
	(void)err_set(e, CODE_CONVERTER, "%s made no file (%.*s); %s", program,
		      (int)utf8_skip(line, len, COMPLAINT_CHARS), line, c->instead);
	strbuf_release(&log);
	free(path);
	return -1;
}

/* The program has its own process group, so these signals do not reach it. */
static const int converter_signals[] = {SIGINT, SIGTERM, SIGHUP};
static atomic_bool converter_is_interrupted;

static void converter_on_signal(UNUSED int number)
{
	atomic_store(&converter_is_interrupted, true);
}

/* An ignored signal stays ignored, as under nohup. */
static void converter_catch_signals(struct sigaction *before)
{
	struct sigaction noting = {.sa_handler = converter_on_signal,
				   .sa_flags = SA_RESTART};

	atomic_store(&converter_is_interrupted, false);
	(void)sigemptyset(&noting.sa_mask);
	for (size_t i = 0; i < ARRAY_LEN(converter_signals); i++)
		if (sigaction(converter_signals[i], NULL, &before[i]) == 0 &&
		    before[i].sa_handler != SIG_IGN)
			(void)sigaction(converter_signals[i], &noting, NULL);
}

static void converter_restore_signals(const struct sigaction *before)
{
	for (size_t i = 0; i < ARRAY_LEN(converter_signals); i++)
		(void)sigaction(converter_signals[i], &before[i], NULL);
}

static bool converter_is_complete(const struct converter *c, const char *output)
{
	FILE *f = c->last_line ? fopen(output, "rb") : NULL;
	char tail[16] = "";
	size_t n = 0;

	if (!f)
		return false;
	if (fseek(f, -(long)(strlen(c->last_line) + strlen("\r\n")), SEEK_END) == 0)
		n = fread(tail, 1, sizeof(tail) - 1, f);
	(void)fclose(f);
	return n > 0 && strstr(tail, c->last_line);
}

struct converter_job {
	const struct converter *converter;
	const char *output;
	struct clock clock;
	/* NEVER: the output is not complete. */
	int64_t complete_ns;
};

/* Chrome on macOS may stay after it has written the file. */
static bool conversion_is_over(void *arg)
{
	struct converter_job *x = arg;

	if (x->complete_ns == NEVER && converter_is_complete(x->converter, x->output))
		x->complete_ns = clock_now(&x->clock);
	return atomic_load(&converter_is_interrupted) ||
	       (x->complete_ns != NEVER &&
		clock_now(&x->clock) > x->complete_ns + CONVERTER_EXIT_MS * NS_PER_MS);
}

/* Chromium refuses to start its sandbox as root. */
static bool converter_execute(const struct converter *c, const char *program,
			      const char *dir, const char *output)
{
	struct strbuf script = STRBUF_INIT;
	struct converter_job x = {.converter = c, .output = output, .complete_ns = NEVER};
	struct child_result r;

	strbuf_addstr(&script, "CDPATH= cd -- ");
	shell_append_quoted(&script, dir);
	strbuf_addstr(&script, " && exec ");
	shell_append_quoted(&script, program);
	strbuf_addf(&script, " %s %s >log 2>&1",
		    c->programs == browsers && geteuid() == 0 ? "--no-sandbox" : "",
		    c->arguments);
	clock_start(&x.clock);
	/* Its children would go on writing into the folder. */
	r = child_run(&(struct child_job){.script = strbuf_text(&script),
					  .out.is_shown = true,
					  .joins_outputs = true,
					  .timeout_ns = CONVERTER_MS * NS_PER_MS,
					  .leaves_nothing = true,
					  .is_cancelled = conversion_is_over,
					  .arg = &x});
	strbuf_release(&script);
	return c->last_line ? converter_is_complete(c, output)
			    : r.ending == CHILD_EXITED && r.exit_code == 0 &&
				      file_exists(output);
}

static int converter_remove_entry(const char *path, UNUSED const struct stat *st,
				  UNUSED int type, UNUSED struct FTW *walk)
{
	(void)remove(path);
	return 0;
}

static int converter_write_file(const char *dir, const char *name,
				const struct converter_file *f, struct err *e)
{
	SCOPED(text_free) char *path = path_join(dir, name);
	SCOPED(text_free) char *folder = path_dir(path);

	return file_make_dirs(folder, e) < 0
		       ? -1
		       : file_write_atomic(path, f->bytes, f->len, e);
}

static int converter_run_in(const struct converter *c, const char *program,
			    const char *dir, const struct converter_file *files, size_t n,
			    struct strbuf *out, struct err *e)
{
	SCOPED(text_free) char *output = path_join(dir, c->output);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = converter_write_file(dir, i ? files[i].path : c->input, &files[i],
					  e);
	if (rc == 0)
		rc = converter_execute(c, program, dir, output)
			     ? file_read(output, CONVERTED_BYTES, out, e)
			     : converter_fail(c, program, dir, e);
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): it does not change the current folder */
	(void)nftw(dir, converter_remove_entry, 16, FTW_DEPTH | FTW_PHYS);
	return rc;
}

/* A Chromium from a snap package does not see /tmp. Caller frees. */
static char *converter_folder(const struct converter *c, const char *file)
{
	const char *temporary = environment_get("TMPDIR");

	if (c && c->programs == rsvgs)
		return xstrdup(temporary && *temporary ? temporary : "/tmp");
	return path_dir(file ? file : "");
}

int converter_run(const char *format, const struct strbuf *source, const char *file,
		  struct strbuf *out, struct err *e)
{
	struct converter_file only = {nullptr, strbuf_text(source), source->len};

	return converter_run_files(format, &only, 1, file, out, e);
}

int converter_run_files(const char *format, const struct converter_file *files, size_t n,
			const char *file, struct strbuf *out, struct err *e)
{
	const struct converter *c = converter_of(format);
	const char *program = c && converter_check(format, e) == 0 ? converter_program(c)
								   : NULL;
	char *beside = converter_folder(c, file),
	     *dir = path_join(beside, "kchaos-XXXXXX");
	struct sigaction before[ARRAY_LEN(converter_signals)];
	int rc = -1;

	converter_catch_signals(before);
	if (program)
		rc = mkdtemp(dir) ? converter_run_in(c, program, dir, files, n, out, e)
				  : err_set_errno(e, CODE_FILE_WRITE,
						  "cannot write into '%s'", beside);
	converter_restore_signals(before);
	if (atomic_load(&converter_is_interrupted)) {
		*e = (struct err){0}; /* a missing file is only its consequence */
		rc = err_set(e, CODE_INTERRUPTED, "interrupted");
	}
	free(dir);
	free(beside);
	return rc;
}
