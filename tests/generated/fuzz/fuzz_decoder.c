/*
 * Captured connections, through the decoder and the analysis of its files. The input is a row of
 * steps: a byte that says what happens, and counted bytes. The seeds are real connections, or encoded by a client library.
 */
#include "kit.h"

#include "application/analyse/steps.h"
#include "application/capture/decoder_parts.h"
#include "base/file.h"

#include <unistd.h>

enum happening {
	OF_CLIENT,
	OF_BROKER,
	CONNECT,
	JOIN_LATE,
	GAP,
	FINISH,
	STORED,
	LOG,
	STEPS
};

struct playing {
	struct decoder *decoder;
	struct traffic_sink sink;
	struct stream *stored;
	void *connection;
	int64_t now_ns;
};

static void play_close(struct playing *p)
{
	if (p->connection)
		p->sink.closed(p->sink.arg, p->connection, TRAFFIC_UNFOLLOWED, p->now_ns);
	p->connection = NULL;
}

/* Of the first topic; its hashes are those of values of one byte. */
static void play_read_back(struct playing *p, enum happening step, struct bytes b)
{
	uint8_t value = take_byte(&b), offset = take_byte(&b), other = take_byte(&b);

	if (step == LOG)
		stream_capture_note(p->decoder->notes,
				    &(struct capture_note){.kind = NOTED_LOG,
							   .topic = 1,
							   .value = value,
							   .count = offset,
							   .other = other});
	else
		stream_stored_record(p->stored, &(struct stored_record){
							offset,
							record_hash(p->decoder->secret,
								    NULL, 0, &value, 1),
							other, 1, 0, other & 1});
}

static void play_step(struct playing *p, uint8_t what, struct bytes b)
{
	enum happening step = what % STEPS;
	enum traffic_side side = step == OF_BROKER || (step > OF_BROKER && b.left % 2)
					 ? TRAFFIC_BROKER
					 : TRAFFIC_CLIENT;

	p->now_ns += (1 + what / STEPS * 100) * NS_PER_MS;
	if (step == CONNECT || step == JOIN_LATE || !p->connection) {
		play_close(p);
		p->connection = p->sink.opened(
			p->sink.arg,
			&(struct traffic_connection){.node = 1,
						     .is_start_seen = step != JOIN_LATE},
			p->now_ns);
	}
	if (step <= OF_BROKER)
		p->sink.bytes(p->sink.arg, p->connection, side, b.at, b.left, p->now_ns);
	else if (step == GAP)
		p->sink.gap(p->sink.arg, p->connection, side, b.left, p->now_ns);
	else if (step == FINISH)
		p->sink.finished(p->sink.arg, p->connection, side, false, p->now_ns);
	else if (step >= STORED)
		play_read_back(p, step, b);
}

static size_t bytes_of_partitions(const struct decoder *d)
{
	size_t bytes = 0;

	for (size_t i = 0, seen = 0; seen < d->n_topics; i++) {
		seen += d->topics[i] != NULL;
		bytes += d->topics[i] ? 2 * d->topics[i]->n_partitions *
						sizeof(struct written_partition)
				      : 0;
	}
	return bytes;
}

static void check_analysis(int64_t end_ns)
{
	struct run run = {.dir = xstrdup(kit_dir()), .header.plan.capture = true};
	struct findings f = {.run = &run, .end_ns = end_ns};
	struct err e = {0};

	MUST(find_captured_clients(&f, NULL, &e) == 0);
	for (size_t i = 0; i < f.capture->n_clients; i++) {
		const struct captured_client *c = &f.capture->clients[i];
		const struct tally *n = &c->records;

		MUST(n->acked == n->found + n->lost + n->unverified);
		MUST(n->sent >= n->acked + n->unknown_found + n->abandoned);
		MUST(c->is_lost_open || (!n->unverified && !c->is_partly_seen));
		MUST(!strchr(c->name.en, '\033'));
	}
	captured_clients_release(&f);
	free(run.dir);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char *const files[] = {CAPTURE_NOTES_FILE, CAPTURE_WRITES_FILE,
					    CAPTURE_RECORDS_FILE, CAPTURE_STORED_FILE};
	const char *dir = kit_dir();
	char *folder = path_join(dir, "capture");
	struct bytes input = {data, size};
	struct err e = {0};
	struct record *record = record_create(dir, &e);
	struct playing p = {0};

	MUST(record);
	p.decoder = decoder_open(record, false, &e);
	p.decoder->secret = (struct hash_secret){1, 2};
	p.stored = record_stream(record, CAPTURE_STORED_FILE, &e);
	p.sink = decoder_sink(p.decoder);
	while (input.left) {
		uint8_t what = take_byte(&input);

		play_step(&p, what, take_counted(&input));
	}
	play_close(&p);
	MUST(p.decoder->held == bytes_of_partitions(p.decoder));
	p.sink.period(p.sink.arg, &(struct traffic_period){.node = 1});
	decoder_finish(p.decoder, p.now_ns);
	decoder_free(p.decoder);
	MUST(record_close(record, &e) == 0);
	check_analysis(p.now_ns);
	for (size_t i = 0; i < ARRAY_LEN(files); i++)
		kit_remove(files[i]);
	MUST(rmdir(folder) == 0);
	free(folder);
	return 0;
}
