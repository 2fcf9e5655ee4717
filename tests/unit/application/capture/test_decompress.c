/* What real clients write is in test_decoder.c; here is what they do not. */
#include "application/capture/decompress.h"
#include "unit.h"

#define BYTES(text) (const uint8_t *)(text), sizeof(text) - 1
#define LZ4_HEAD    "\x04\x22\x4d\x18\x60\x40\x82"

static const struct {
	unsigned codec;
	const uint8_t *bytes;
	size_t n;
	/* NULL: refused */
	const char *text;
} cases[] = {
	{CODEC_SNAPPY, BYTES("\7\4ab\5\2"), "abababa"},
	{CODEC_SNAPPY, BYTES("\7\4ab\5\3"), NULL},      /* a copy from before the start */
	{CODEC_SNAPPY, BYTES("\7\4ab\5\0"), NULL},      /* and from nowhere */
	{CODEC_SNAPPY, BYTES("\10\4ab\5\2"), NULL},     /* shorter than it says */
	{CODEC_SNAPPY, BYTES("\101\0a\376\1\0"), NULL}, /* beyond the limit */
	{CODEC_LZ4, BYTES(LZ4_HEAD "\22\0\0\0\41ab\2\0\300zzzzzzzzzzzz\0\0\0\0"),
	 "abababazzzzzzzzzzzz"},
	/* with the checksum of message format 0, and with a damaged one */
	{CODEC_LZ4, BYTES("\x04\x22\x4d\x18\x60\x40\x1a\2\0\0\200ab\0\0\0\0"), "ab"},
	{CODEC_LZ4, BYTES("\x04\x22\x4d\x18\x60\x40\x1b\2\0\0\200ab\0\0\0\0"), NULL},
	{CODEC_LZ4, BYTES(LZ4_HEAD "\2\0\0\200ab\0\0\0\0"), "ab"},
	{CODEC_LZ4, BYTES(LZ4_HEAD "\2\0\0\200ab"), NULL}, /* without its end */
	{CODEC_LZ4, BYTES(LZ4_HEAD "\6\0\0\0\37a\1\0\377\0\0\0\0\0"),
	 NULL}, /* beyond the limit */
	{CODEC_GZIP, BYTES("\37\213\10\0"), NULL},
	{CODEC_ZSTD, BYTES("\50\265\57\375"), NULL},
	{5, BYTES("ab"), NULL},
};

LOOP_TEST(it_gives_the_text_or_refuses, ARRAY_LEN(cases))
{
	struct strbuf out = STRBUF_INIT;

	strbuf_limit(&out, 32);
	ck_assert_int_eq(decompress(cases[_i].codec, cases[_i].bytes, cases[_i].n, &out),
			 cases[_i].text != NULL);
	if (cases[_i].text)
		ck_assert_str_eq(out.buf, cases[_i].text);
	strbuf_release(&out);
}
