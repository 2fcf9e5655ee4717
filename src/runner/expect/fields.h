/* fields.h - the keys that several expectations have. */
#ifndef EXPECT_FIELDS_H
#define EXPECT_FIELDS_H

#include "base/field.h"

#define OPERATION_NAMES \
	"produce|consume|metadata|describe|admin|new-client|group|http|command|record"
#define FIELD_OPERATION                                                   \
	{                                                                 \
		"operation", FIELD_CHOICE, 0, "produce", OPERATION_NAMES, \
			"operation to evaluate"                           \
	}
#define FIELD_WORKLOAD                                                                           \
	{                                                                                        \
		"workload", FIELD_TEXT, 0, NULL, NULL,                                           \
			"only this workload; default: each workload of the operation separately" \
	}

#define FIELD_NODE                                                                                \
	{                                                                                         \
		"node", FIELD_TEXT, 0, NULL, NULL,                                                \
			"only responses of this broker; for the operations metadata and describe" \
	}

/* Of an expectation that limits a count. */
#define FIELD_COUNT_LIMITS                                             \
	{"at_most", FIELD_INT, 0, NULL, NULL, "maximum number"},       \
	{                                                              \
		"at_least", FIELD_INT, 0, NULL, NULL, "minimum number" \
	}
#define FIELD_COUNTED_WORKLOAD                             \
	{                                                  \
		"workload", FIELD_TEXT, 0, NULL, NULL,     \
			"only this workload; default: all" \
	}

#endif
