/*
 * docker_data.h - what the log directories of a node lie on, and how they get to its next container; private to
 * cluster/. Threads: any.
 */
#ifndef CLUSTER_DOCKER_DATA_H
#define CLUSTER_DOCKER_DATA_H

#include "runner/cluster/log_dirs.h"

/*
 * As container_create(), with the volumes of `old`, and with an anonymous volume for each of `dirs` that would be on no
 * mount. Docker removes such a volume with its container. If *out_id is set after a failure, the container exists.
 */
int data_create_container(struct engine *en, const struct container_spec *spec,
			  const struct text_list *dirs,
			  const struct container_state *old /* or NULL */, char **out_id,
			  struct err *e);

/* Copies those of `dirs` that container `id` does not share with `old`, and gives all to its user. */
int data_hand_over(struct docker_cluster *d, struct engine *en,
		   const struct container_state *old, const char *id,
		   const struct text_list *dirs, struct err *e);

/* Fails if a log directory is emptied when the container stops. */
int data_check_durable(struct cluster *c, const struct node *n, struct err *e);

/* For CAN_STOP: the same for an adopted node; only a warning for another. */
int data_check_stop(struct cluster *c, const struct node *n, struct err *e);

/* Secrets and configs that are no files of this machine: before the first start, as Compose does. */
int data_copy_files(struct engine *en, const char *id, const struct service *s,
		    struct err *e);

#endif
