/* exits.h - the sentence about an exit that verdict and reports share. The caller releases it. */
#ifndef ANALYSE_EXITS_H
#define ANALYSE_EXITS_H

#include "analyse/findings.h"

/* "worker exited by itself (exit code 1)" */
struct message exit_message(const struct findings *f, const struct exit_finding *x);

#endif
