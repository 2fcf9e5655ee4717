#include "runner/record/captured_files.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "runner/record/json_layout.h"
#include "runner/record/mapped.h"

static const char *const capture_note_kinds[CAPTURE_NOTE_KINDS + 1] = {
	[NOTED_CONNECTION] = "connection",
	[NOTED_NAMED] = "named",
	[NOTED_LEFT_OUT] = "left_out",
	[NOTED_LIBRARY] = "library",
	[NOTED_VERSION] = "version",
	[NOTED_SERVED] = "served",
	[NOTED_WAITING] = "waiting",
	[NOTED_ERROR] = "error",
	[NOTED_READS] = "reads",
	[NOTED_JOIN] = "join",
	[NOTED_COMMIT] = "commit",
	[NOTED_TRANSACTION] = "transaction",
	[NOTED_UNREAD] = "unread",
	[NOTED_CLOSED] = "closed",
	[NOTED_TOPIC] = "topic",
	[NOTED_PERIOD] = "period",
	[NOTED_END] = "end",
	[NOTED_LOG] = "log",
	[NOTED_PROGRESS] = "progress",
	[NOTED_PROGRAM] = "program",
	[NOTED_DELETES] = "deletes",
};

#define NOTE_NUMBER(member) MEMBER_OPTIONAL(SOME64, struct capture_note, member)
#define NOTE_TEXT(member) \
	TEXT_SHOWN(#member, true, struct capture_note, member, secret_mask)

static const struct json_member capture_note_members[] = {
	MEMBER_OF("kind", ENUM, struct capture_note, kind, capture_note_kinds),
	NOTE_NUMBER(at_ns),
	NOTE_NUMBER(until_ns),
	NOTE_NUMBER(connection),
	NOTE_NUMBER(node),
	NOTE_NUMBER(request),
	NOTE_NUMBER(topic),
	NOTE_NUMBER(partition),
	NOTE_NUMBER(value),
	NOTE_NUMBER(other),
	NOTE_NUMBER(count),
	NOTE_TEXT(service),
	NOTE_TEXT(address),
	NOTE_TEXT(name),
	NOTE_TEXT(text),
	MEMBER_END,
};
static const struct json_layout capture_note_layout = {sizeof(struct capture_note),
						       capture_note_members};

char *capture_note_to_json(const struct capture_note *note)
{
	/* The offsets have the same names of groups and topics, and the analysis joins them. */
	if (note->name && (note->kind == NOTED_JOIN || note->kind == NOTED_COMMIT ||
			   note->kind == NOTED_TOPIC))
		secret_exempt(note->name);
	return json_layout_text(&capture_note_layout, note, 0);
}

static bool capture_note_is_of_later_version(const json_t *line)
{
	const char *kind = json_string_value(json_object_get(line, "kind"));

	for (size_t i = 0; kind && i < CAPTURE_NOTE_KINDS; i++)
		if (strcmp(kind, capture_note_kinds[i]) == 0)
			return false;
	return kind != NULL;
}

static int capture_note_read(struct captured_files *files, const char *line, size_t len,
			     struct err *e)
{
	json_error_t why;
	json_t *root = json_loadb(line, len, JSON_REJECT_DUPLICATES, &why);
	int rc = 0;

	if (!root)
		return err_set(e, CODE_RUN_DAMAGED, "%s", why.text);
	if (!capture_note_is_of_later_version(root))
		rc = json_layout_read(&capture_note_layout, root,
				      GROW(files->notes, files->n_notes), e);
	json_decref(root);
	return rc;
}

static int capture_notes_read(struct captured_files *files, const char *dir,
			      struct err *e)
{
	SCOPED(mapped_release) struct mapped text = {0};
	const char *line;
	size_t at = 0, len;
	int rc = mapped_open_in(&text, dir, CAPTURE_NOTES_FILE, e);

	for (size_t number = 1; rc == 0 && mapped_json_line(&text, &at, &line, &len);
	     number++)
		if (!mapped_line_is_blank(line, len) &&
		    capture_note_read(files, line, len, e) < 0)
			rc = err_wrap(e, "%s:%zu", CAPTURE_NOTES_FILE, number);
	return rc;
}

static int captured_rows_map(struct mapped *m, const char *dir, const char *name,
			     size_t row_bytes, struct err *e)
{
	if (mapped_open_in(m, dir, name, e) < 0)
		return -1;
	if (mapped_check_zeros(m->bytes, m->len / row_bytes, row_bytes, 0, e) < 0)
		return err_wrap(e, "%s/%s", dir, name);
	return 0;
}

int captured_files_open(struct captured_files *files, const char *dir, struct err *e)
{
	*files = (struct captured_files){0};
	if (capture_notes_read(files, dir, e) < 0 ||
	    captured_rows_map(&files->writes, dir, CAPTURE_WRITES_FILE,
			      CAPTURED_WRITE_BYTES, e) < 0 ||
	    captured_rows_map(&files->records, dir, CAPTURE_RECORDS_FILE,
			      CAPTURED_RECORD_BYTES, e) < 0)
		return -1;
	return captured_rows_map(&files->stored, dir, CAPTURE_STORED_FILE,
				 STORED_RECORD_BYTES, e);
}

void captured_files_close(struct captured_files *files)
{
	for (size_t i = 0; i < files->n_notes; i++) {
		free(files->notes[i].service);
		free(files->notes[i].address);
		free(files->notes[i].name);
		free(files->notes[i].text);
	}
	free(files->notes);
	mapped_release(&files->writes);
	mapped_release(&files->records);
	mapped_release(&files->stored);
	*files = (struct captured_files){0};
}
