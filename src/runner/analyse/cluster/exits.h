/* exits.h - the sentence about an exit that verdict and reports share. The caller releases it. */
#ifndef ANALYSE_CLUSTER_EXITS_H
#define ANALYSE_CLUSTER_EXITS_H

#include "runner/analyse/findings/findings.h"

/* "worker exited by itself (exit code 1)" */
struct message exit_message(const struct findings *f, const struct exit_finding *x);
/* "worker" */
struct message exit_subject(const struct findings *f, const struct exit_finding *x);

/* Why a failure of this service proves no bug of the application; none: it does. */
struct message service_excuse(const struct findings *f, int32_t service);

/* Gives the exits of a program on this machine their last lines. */
void exits_read_program_log(struct findings *f, const char *program);

#endif
