/* left_out.h - the services of the Compose file that were not started or may be broken, as the verdict names them. Pure. */
#ifndef EXPECT_LEFT_OUT_H
#define EXPECT_LEFT_OUT_H

#include "model/cluster/topology.h"
#include "model/messages/message.h"
#include "model/plan/plan.h"

/* "ran without app (its image ... is not here)"; none if all were started. */
struct message left_out_sentence(const struct topology *t);
/* The first of them that the plan does not ignore, with the next step; or none. */
struct message left_out_unignored(const struct topology *t, const struct plan *plan);
/* "the replacement may break app (kafka:8081)"; or none. */
struct message may_break_sentence(const struct replacement *r);

#endif
