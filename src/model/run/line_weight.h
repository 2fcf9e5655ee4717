/*
 * line_weight.h - whether a line of a program's output is an error, and which one. The live display and the reports agree on it.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_RUN_LINE_WEIGHT_H
#define MODEL_RUN_LINE_WEIGHT_H

#include "base/base.h"

/* Errors of a program with shorter pauses between them are one stretch. */
#define ERROR_LINES_JOINED_NS (5 * NS_PER_S)

/* The later ones are quoted first. */
enum line_weight {
	/* indented, as the frames of a stack trace are */
	LINE_DETAIL,
	LINE_PLAIN,
	/* It has a word such as "failed". */
	LINE_COMPLAINT,
	/* It names an error: "KafkaTimeoutError", "_MSG_TIMED_OUT"; or it begins as "Delivery failed" does. */
	LINE_ERROR,
};

/* Takes a line without colours. Returns the name of a LINE_ERROR, and the first words of any other line. Caller frees. */
char *line_classify(const char *plain, enum line_weight *out_weight);

#endif
