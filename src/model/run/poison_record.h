/* poison_record.h - the record that the action `poison` writes, and by which the capture knows its copies. */
#ifndef MODEL_RUN_POISON_RECORD_H
#define MODEL_RUN_POISON_RECORD_H

#define POISON_KEY "kchaos-poison"
/* A part of its default value. */
#define POISON_TEXT "written by kchaos: this record cannot be parsed"

#endif
