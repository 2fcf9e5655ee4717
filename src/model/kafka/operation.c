#include "model/kafka/operation.h"

static const struct {
	const char *name;
	enum operation_targets parts;
} operations[] = {
#define OPERATION_ROW(id, name, parts) [OPERATION_##id] = {name, parts},
	OPERATIONS(OPERATION_ROW)
#undef OPERATION_ROW
};
static_assert(ARRAY_LEN(operations) == OPERATION_COUNT, "one row each");

const char *operation_name(enum operation p)
{
	return operations[p].name;
}

enum operation_targets operation_targets(enum operation p)
{
	return operations[p].parts;
}

enum operation operation_find(const char *name)
{
	for (unsigned p = 0; p < OPERATION_COUNT; p++)
		if (strcmp(operations[p].name, name) == 0)
			return (enum operation)p;
	return OPERATION_COUNT;
}

bool operation_is_of_application(enum operation p)
{
	return p == OPERATION_HTTP || p == OPERATION_COMMAND || p == OPERATION_RECORD;
}
