/*
 * decompress.h - the four codecs of Kafka's record batches, as clients write them: gzip, snappy (raw,
 * or in the frames of Java's library), the frame format of LZ4, and zstd.
 *
 * Owner: the caller. Threads: any.
 */
#ifndef CAPTURE_DECOMPRESS_H
#define CAPTURE_DECOMPRESS_H

#include "base/strbuf.h"

/* As in the attributes of a batch. */
enum batch_codec { CODEC_NONE, CODEC_GZIP, CODEC_SNAPPY, CODEC_LZ4, CODEC_ZSTD };

/* Appends to `out`, which must be empty and have a limit. False: the data or the codec is invalid,
 * or `out->overflow`. */
bool decompress(unsigned codec, const uint8_t *bytes, size_t n, struct strbuf *out);

#endif
