/*
 * JKS, which Java wrote before version 9: big-endian numbers, certificates in the open, each private
 * key under a cipher of its own (a chain of SHA-1 hashes of password and salt), and a hash of
 * password and content at the end.
 */
#include "kafka/security/keystore_parts.h"

#include "base/utf8.h"
#include "kafka/protocol/wire.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>

enum {
	HASH = 20,
	ENTRY_KEY = 1,
	ENTRY_CERTIFICATE = 2,
	SMALLEST_ENTRY = 14, /* type, empty alias, time, length */
};

/* Two bytes of length before the text. */
static void skip_text(struct wire_reader *r)
{
	(void)wire_get_bytes(r, wire_get_u16(r));
}

/* Four bytes of length before the bytes; NULL with a bad reader. */
static const uint8_t *jks_read_bytes(struct wire_reader *r, size_t *out_len)
{
	int32_t n = wire_get_i32(r);

	*out_len = n < 0 ? SIZE_MAX : (size_t)n;
	return wire_get_bytes(r, *out_len);
}

/* ---- passwords --------------------------------------------------------------------------- */

/* As Java's characters: two bytes each. */
static void add_utf16(struct strbuf *out, const char *text)
{
	size_t left = strlen(text);

	while (left > 0) {
		uint32_t c;
		size_t n = utf8_decode(text, left, &c);

		if (c == UTF8_BAD)
			c = '?';
		if (c >= 0x10000) {
			wire_put_i16(out, (int16_t)(0xd800 + ((c - 0x10000) >> 10)));
			c = 0xdc00 + ((c - 0x10000) & 0x3ff);
		}
		wire_put_i16(out, (int16_t)c);
		text += n;
		left -= n;
	}
}

static void hash_two(const struct strbuf *password, const void *bytes, size_t n,
		     uint8_t out[HASH])
{
	EVP_MD_CTX *md = EVP_MD_CTX_new();

	if (!md || EVP_DigestInit_ex(md, EVP_sha1(), NULL) != 1 ||
	    EVP_DigestUpdate(md, strbuf_text(password), password->len) != 1 ||
	    EVP_DigestUpdate(md, bytes, n) != 1 || EVP_DigestFinal_ex(md, out, NULL) != 1)
		memset(out, 0, HASH); /* without SHA-1 nothing will match */
	EVP_MD_CTX_free(md);
}

/* The hash of password, a fixed text and all that stands before the hash. */
static bool is_password(const struct keystore_source *s)
{
	static const char salt[] = "Mighty Aphrodite";
	struct strbuf password = STRBUF_INIT, content = STRBUF_INIT;
	const uint8_t *bytes = s->bytes;
	uint8_t hash[HASH];

	add_utf16(&password, s->password);
	strbuf_add(&content, salt, strlen(salt));
	strbuf_add(&content, bytes, s->len - HASH);
	hash_two(&password, content.buf, content.len, hash);
	strbuf_wipe(&password);
	strbuf_release(&content);
	return CRYPTO_memcmp(hash, bytes + s->len - HASH, HASH) == 0;
}

/* ---- private keys ------------------------------------------------------------------------ */

/* Salt, encrypted key, and a hash of password and key that shows whether the password was right. */
static enum keystore_result decrypt_key(const uint8_t *closed, size_t len,
					const char *password_text, struct strbuf *out)
{
	SCOPED(strbuf_wipe) struct strbuf password = STRBUF_INIT;
	uint8_t hash[HASH];
	size_t n = len - HASH - HASH;

	add_utf16(&password, password_text);
	memcpy(hash, closed, HASH);
	for (size_t i = 0; i < n; i++) {
		if (i % HASH == 0)
			hash_two(&password, hash, HASH, hash);
		strbuf_addch(out, (char)(closed[HASH + i] ^ hash[i % HASH]));
	}
	hash_two(&password, strbuf_text(out), out->len, hash);
	return CRYPTO_memcmp(hash, closed + HASH + n, HASH) == 0
		       ? KEYSTORE_READ
		       : KEYSTORE_WRONG_PASSWORD;
}

static EVP_PKEY *jks_decode_key(const struct strbuf *opened)
{
	const unsigned char *at = (const unsigned char *)strbuf_text(opened);
	PKCS8_PRIV_KEY_INFO *info = d2i_PKCS8_PRIV_KEY_INFO(NULL, &at, (long)opened->len);
	EVP_PKEY *key = info ? EVP_PKCS82PKEY(info) : NULL;

	PKCS8_PRIV_KEY_INFO_free(info);
	return key;
}

static enum keystore_result open_key(const uint8_t *bytes, size_t len,
				     const struct keystore_source *s,
				     struct keystore_parts *out)
{
	const char *password = s->key_password ? s->key_password : s->password;
	const unsigned char *at = bytes;
	X509_SIG *closed = d2i_X509_SIG(NULL, &at, (long)len);
	enum keystore_result result = KEYSTORE_BROKEN;
	const ASN1_OCTET_STRING *content = NULL;
	SCOPED(strbuf_wipe) struct strbuf opened = STRBUF_INIT;

	if (closed)
		X509_SIG_get0(closed, NULL, &content);
	if (!password)
		result = KEYSTORE_NO_PASSWORD;
	else if (content && ASN1_STRING_length(content) > 2 * HASH)
		result = decrypt_key(ASN1_STRING_get0_data(content),
				     (size_t)ASN1_STRING_length(content), password,
				     &opened);
	if (result == KEYSTORE_READ)
		result = keystore_add_key(out, jks_decode_key(&opened));
	else if (result == KEYSTORE_WRONG_PASSWORD)
		result = keystore_skip_key(out);
	X509_SIG_free(closed);
	return result;
}

/* ---- entries ----------------------------------------------------------------------------- */

static enum keystore_result jks_read_certificate(struct wire_reader *r, int32_t version,
						 struct keystore_parts *out)
{
	const uint8_t *bytes;
	size_t len = 0;

	if (version > 1)
		skip_text(r); /* "X.509" */
	bytes = jks_read_bytes(r, &len);
	return bytes ? keystore_add_certificate(out, d2i_X509(NULL, &bytes, (long)len))
		     : KEYSTORE_BROKEN;
}

static enum keystore_result read_key_entry(struct wire_reader *r, int32_t version,
					   const struct keystore_source *s,
					   struct keystore_parts *out)
{
	enum keystore_result result = KEYSTORE_READ;
	size_t len = 0;
	const uint8_t *bytes = jks_read_bytes(r, &len);
	int32_t n = wire_get_i32(r);

	if (r->bad)
		return KEYSTORE_BROKEN;
	if (s->wants_key)
		result = open_key(bytes, len, s, out);
	while (n-- > 0 && result == KEYSTORE_READ)
		result = jks_read_certificate(r, version, out);
	return result;
}

static enum keystore_result jks_read_entry(struct wire_reader *r, int32_t version,
					   const struct keystore_source *s,
					   struct keystore_parts *out)
{
	int32_t type = wire_get_i32(r);

	skip_text(r); /* alias */
	(void)wire_get_i64(r);
	if (r->bad)
		return KEYSTORE_BROKEN;
	if (type == ENTRY_KEY)
		return read_key_entry(r, version, s, out);
	return type == ENTRY_CERTIFICATE ? jks_read_certificate(r, version, out)
					 : KEYSTORE_UNSUPPORTED;
}

enum keystore_result keystore_read_jks(const struct keystore_source *s,
				       struct keystore_parts *out)
{
	struct wire_reader r = wire_reader_of(s->bytes,
					      s->len > HASH ? s->len - HASH : 0);
	enum keystore_result result = KEYSTORE_READ;
	int32_t version, n;

	(void)wire_get_i32(&r); /* the magic number */
	version = wire_get_i32(&r);
	n = wire_get_i32(&r);
	if (r.bad || version < 1 || version > 2 || n < 0 ||
	    (size_t)n > (r.len - r.at) / SMALLEST_ENTRY)
		return KEYSTORE_BROKEN;
	if (s->password && !is_password(s))
		return KEYSTORE_WRONG_PASSWORD;
	while (n-- > 0 && result == KEYSTORE_READ)
		result = jks_read_entry(&r, version, s, out);
	return result;
}
