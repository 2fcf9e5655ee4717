#include "application/capture/socket_owners.h"

void socket_owners_init(struct socket_owners *o)
{
	*o = (struct socket_owners){.n_added = 0};
	(void)pthread_mutex_init(&o->lock, NULL);
}

void socket_owners_release(struct socket_owners *o)
{
	for (size_t i = 0; i < SOCKET_SAMPLES_KEPT; i++)
		free(o->ring[i].sockets);
	(void)pthread_mutex_destroy(&o->lock);
}

void socket_owners_add(struct socket_owners *o, struct socket_sample sample)
{
	struct socket_sample *slot;

	if (sample.len > SOCKET_SAMPLE_MAX) {
		free(sample.sockets);
		return;
	}
	(void)pthread_mutex_lock(&o->lock);
	slot = &o->ring[o->n_added++ % SOCKET_SAMPLES_KEPT];
	free(slot->sockets);
	*slot = sample;
	(void)pthread_mutex_unlock(&o->lock);
}

/* NULL: no socket has these totals, or those of several programs do. */
static const char *sample_find_program(const struct socket_sample *sample,
				       const struct owner_search *s)
{
	const char *program = NULL;

	for (size_t i = 0; i < sample->len; i++) {
		const struct owned_socket *k = &sample->sockets[i];

		if (k->sent != s->sent || k->received != s->received)
			continue;
		if (program && strcmp(program, k->program) != 0)
			return NULL;
		program = k->program;
	}
	return program;
}

const char *socket_owners_find(struct socket_owners *o, struct owner_search *s,
			       int64_t at_ns)
{
	const char *found = NULL;
	size_t i;

	(void)pthread_mutex_lock(&o->lock);
	i = o->n_added > SOCKET_SAMPLES_KEPT ? o->n_added - SOCKET_SAMPLES_KEPT : 0;
	for (; s->received && !found && i < o->n_added; i++) {
		const struct socket_sample *sample = &o->ring[i % SOCKET_SAMPLES_KEPT];
		const char *program = sample->at_ns > s->since_ns &&
						      sample->at_ns <= at_ns
					      ? sample_find_program(sample, s)
					      : NULL;

		if (!program)
			continue;
		if (s->candidate && strcmp(s->candidate, program) == 0)
			found = program;
		s->candidate = program;
	}
	(void)pthread_mutex_unlock(&o->lock);
	s->since_ns = at_ns;
	return found;
}
