/*
 * notes.h - notes on what limits the meaning of the numbers; a step of findings_make().
 */
#ifndef ANALYSE_NOTES_H
#define ANALYSE_NOTES_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/findings/findings.h"

void find_notes(struct findings *f, const struct records *records);

#endif
