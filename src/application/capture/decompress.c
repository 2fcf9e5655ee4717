#include "application/capture/decompress.h"

#include "kafka/protocol/wire.h"

#define ZLIB_CONST
#include <lz4frame.h>
#include <zlib.h>
#include <zstd.h>

enum { PIECE_BYTES = 16384 };

static bool decompress_gzip(const uint8_t *bytes, size_t n, struct strbuf *out)
{
	enum { ANY_HEADER = 32 };
	z_stream z = {.next_in = bytes, .avail_in = (uInt)n};
	uint8_t piece[PIECE_BYTES];
	int rc = inflateInit2(&z, MAX_WBITS + ANY_HEADER);

	while (rc == Z_OK && !out->overflow) {
		z.next_out = piece;
		z.avail_out = sizeof(piece);
		rc = inflate(&z, Z_NO_FLUSH);
		strbuf_add(out, piece, sizeof(piece) - z.avail_out);
	}
	(void)inflateEnd(&z);
	return rc == Z_STREAM_END;
}

static bool decompress_zstd(const uint8_t *bytes, size_t n, struct strbuf *out)
{
	ZSTD_DStream *z = ZSTD_createDStream();
	ZSTD_inBuffer from = {bytes, n, 0};
	uint8_t piece[PIECE_BYTES];
	size_t wanted = 1;
	bool has_more = z != NULL;

	while (has_more && !out->overflow) {
		ZSTD_outBuffer to = {piece, sizeof(piece), 0};

		wanted = ZSTD_decompressStream(z, &to, &from);
		strbuf_add(out, piece, to.pos);
		has_more = !ZSTD_isError(wanted) &&
			   (from.pos < from.size || (wanted && to.pos == to.size));
	}
	(void)ZSTD_freeDStream(z);
	return wanted == 0;
}

/* Returns how many bytes the frame still needs, or an error of liblz4. */
static size_t lz4_feed(LZ4F_dctx *z, const uint8_t *bytes, size_t n, struct strbuf *out)
{
	uint8_t piece[PIECE_BYTES];
	size_t wanted, made;

	do {
		size_t taken = n;

		made = sizeof(piece);
		wanted = LZ4F_decompress(z, piece, &made, bytes, &taken, nullptr);
		if (LZ4F_isError(wanted))
			break;
		strbuf_add(out, piece, made);
		bytes += taken;
		n -= taken;
	} while (wanted && !out->overflow && (n > 0 || made > 0));
	return wanted;
}

static bool decompress_lz4(const uint8_t *bytes, size_t n, struct strbuf *out)
{
	/* In message format 0, clients write a wrong checksum into the frame's header (KIP-57). */
	static const uint8_t wrong_head[] = {0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x1a};
	static const uint8_t right_head[] = {0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82};
	LZ4F_dctx *z;
	size_t skipped = 0, wanted;

	if (LZ4F_isError(LZ4F_createDecompressionContext(&z, LZ4F_VERSION)))
		return false;
	if (n >= sizeof(wrong_head) &&
	    memcmp(bytes, wrong_head, sizeof(wrong_head)) == 0) {
		skipped = sizeof(right_head);
		(void)lz4_feed(z, right_head, skipped, out);
	}
	wanted = lz4_feed(z, bytes + skipped, n - skipped, out);
	(void)LZ4F_freeDecompressionContext(z);
	return wanted == 0;
}

/* ---- snappy, whose library is C++: literals, and copies of earlier output ---- */

static bool input_is_left(const struct wire_reader *r, const struct strbuf *out)
{
	return !r->bad && r->at < r->len && !out->overflow;
}

static size_t little_endian_read(struct wire_reader *r, size_t n)
{
	const uint8_t *p = wire_get_bytes(r, n);
	size_t v = 0;

	while (p && n > 0)
		v = v << 8 | p[--n];
	return v;
}

/* A reader of the next `n` bytes. */
static struct wire_reader input_part(struct wire_reader *r, size_t n)
{
	const uint8_t *p = wire_get_bytes(r, n);

	return (struct wire_reader){.bytes = p, .len = p ? n : 0, .bad = !p};
}

static void output_literal(struct wire_reader *r, size_t n, struct strbuf *out)
{
	const uint8_t *p = wire_get_bytes(r, n);

	if (p)
		strbuf_add(out, p, n);
}

/* It may be longer than its distance, and then repeats. */
static void output_copy(struct wire_reader *r, size_t distance, size_t n,
			struct strbuf *out)
{
	char piece[256];

	r->bad = r->bad || distance == 0 || distance > out->len;
	while (!r->bad && n > 0 && !out->overflow) {
		size_t len = n < sizeof(piece) ? n : sizeof(piece);
		const char *from = out->buf + out->len - distance;

		memcpy(piece, from, len < distance ? len : distance);
		for (size_t i = distance; i < len; i++)
			piece[i] = piece[i - distance];
		strbuf_add(out, piece, len);
		n -= len;
	}
}

static void snappy_read_element(struct wire_reader *r, struct strbuf *out)
{
	enum { LITERAL, SHORT_COPY, COPY, FAR_COPY, LENGTHS_IN_TAG = 60 };
	size_t tag = little_endian_read(r, 1), n = tag >> 2;

	if ((tag & 3) == LITERAL) {
		if (n >= LENGTHS_IN_TAG)
			n = little_endian_read(r, n - LENGTHS_IN_TAG + 1);
		output_literal(r, n + 1, out);
	} else if ((tag & 3) == SHORT_COPY) {
		output_copy(r, (n >> 3) << 8 | little_endian_read(r, 1), (n & 7) + 4,
			    out);
	} else {
		output_copy(r, little_endian_read(r, (tag & 3) == COPY ? 2 : 4), n + 1,
			    out);
	}
}

static bool snappy_read_block(struct wire_reader r, struct strbuf *out)
{
	size_t end = out->len + wire_get_uvarint(&r);

	while (input_is_left(&r, out))
		snappy_read_element(&r, out);
	return !r.bad && out->len == end;
}

static bool decompress_snappy(const uint8_t *bytes, size_t n, struct strbuf *out)
{
	static const char framed[] = "\x82SNAPPY";
	enum { FRAMED_HEAD = sizeof(framed) + 8 };
	struct wire_reader r = wire_reader_of(bytes, n);

	if (n < FRAMED_HEAD || memcmp(bytes, framed, sizeof(framed)) != 0)
		return snappy_read_block(r, out);
	r.at = FRAMED_HEAD;
	while (input_is_left(&r, out))
		if (!snappy_read_block(input_part(&r, (uint32_t)wire_get_i32(&r)), out))
			return false;
	return !r.bad;
}

bool decompress(unsigned codec, const uint8_t *bytes, size_t n, struct strbuf *out)
{
	static bool (*const codecs[])(const uint8_t *, size_t, struct strbuf *) = {
		[CODEC_GZIP] = decompress_gzip,
		[CODEC_SNAPPY] = decompress_snappy,
		[CODEC_LZ4] = decompress_lz4,
		[CODEC_ZSTD] = decompress_zstd};

	return codec < ARRAY_LEN(codecs) && codecs[codec] &&
	       codecs[codec](bytes, n, out) && !out->overflow;
}
