/*
 * captured_files.h - writes and reads the files of a capture (model/run/captured.h).
 *
 * Reading skips an incomplete last line or row, and notes of unknown kinds.
 * Owner: the caller of captured_files_open(). Threads: as streams (writer.h); const when read.
 * Fails: with kind ERR_USAGE, at an invalid line.
 */
#ifndef RECORD_CAPTURED_FILES_H
#define RECORD_CAPTURED_FILES_H

#include "model/run/captured.h"
#include "runner/record/mapped.h"
#include "runner/record/writer.h"

#define CAPTURE_NOTES_FILE   "capture/notes.jsonl"
#define CAPTURE_WRITES_FILE  "capture/writes"
#define CAPTURE_RECORDS_FILE "capture/records"
#define CAPTURE_STORED_FILE  "capture/stored"

/* One line, without its end. Caller frees. */
char *capture_note_to_json(const struct capture_note *note);

void stream_capture_note(struct stream *s, const struct capture_note *note);
void stream_captured_write(struct stream *s, const struct captured_write *row);
void stream_captured_record(struct stream *s, const struct captured_record *row);
void stream_stored_record(struct stream *s, const struct stored_record *row);

struct captured_files {
	struct capture_note *notes;
	size_t n_notes;
	struct mapped writes, records, stored;
};

/* The caller closes them, also after a failure. */
int captured_files_open(struct captured_files *files, const char *dir, struct err *e);
void captured_files_close(struct captured_files *files);

#endif
