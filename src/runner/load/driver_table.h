/* driver_table.h - finds the driver of a workload. Private to load/. */
#ifndef LOAD_DRIVER_TABLE_H
#define LOAD_DRIVER_TABLE_H

#include "runner/load/client.h"

struct driver driver_of(const struct workload_plan *w);

#endif
