/*
 * data_kit.h - the start of project "proj" at the point where it looks at the user's data, on fake_engine.h.
 *
 * In JSON, ' stands for " and @ for the project's folder. The run's volumes are proj_data-up-1, proj_data-up-2, ...
 * Owner: fixture. Fails: the test.
 */
#ifndef TESTS_DATA_KIT_H
#define TESTS_DATA_KIT_H

#include "fake_engine.h"
#include "runner/cluster/own_data.h"

#define DATA_PG          "/var/lib/postgresql/data"
#define DATA_DB(volumes) "  db: {image: postgres, volumes: [" volumes "]}\n"
#define DATA_BIND(source, target) \
	"{'Type':'bind','Source':'" source "','Destination':'" target "'}"
/* A list with the running container "theirs". */
#define DATA_THEIRS(mounts) \
	"[{'Id':'theirs','Names':['/theirs'],'State':'running','Mounts':[" mounts "]}]"

struct data_kit {
	struct fake_engine *fake;
	struct engine *engine;
	struct docker_cluster cluster;
	struct startup startup;
	struct own_data data;
	char *dir;
	struct strbuf reported;
	struct err err;
};
extern struct data_kit data_kit;

void data_kit_open(void);
void data_kit_close(void);

/* Of several replies to a request, the first one counts. */
void data_kit_on(const char *method, const char *path, int status, const char *json);
/* An empty file in the project's folder. */
void data_kit_file(const char *name);
/* The text follows the keys of service kafka1. */
void data_kit_load(const char *text);
struct service *data_kit_service(const char *name);
int data_kit_plan(enum data_mode mode);

#endif
