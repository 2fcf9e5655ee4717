/* Certificates and keys as texts between "-----BEGIN ...-----" and "-----END ...-----". */
#include "kafka/security/keystore_parts.h"

#include <ctype.h>
#include <openssl/pem.h>

/* ---- layout ------------------------------------------------------------------------------ */

enum { LINE = 64 };

/* Base64 behind `p` up to the next dash, in lines as OpenSSL requires. */
static const char *fold_base64(struct strbuf *out, const char *p)
{
	size_t column = 0;

	for (; *p && *p != '-'; p++) {
		if (isspace((unsigned char)*p))
			continue;
		strbuf_addch(out, *p);
		if (++column % LINE == 0)
			strbuf_addch(out, '\n');
	}
	if (column % LINE != 0)
		strbuf_addch(out, '\n');
	return p;
}

/* Copies "-----BEGIN X-----" or "-----END X-----" and ends the line. */
static const char *copy_boundary(struct strbuf *out, const char *p)
{
	const char *name = p + strspn(p, "-"), *end = strchr(name, '-');

	/* The next boundary may follow without a gap. */
	end = end ? end + strnlen(end, strlen("-----")) : name + strlen(name);
	strbuf_add(out, p, (size_t)(end - p));
	strbuf_addch(out, '\n');
	return end;
}

/* The two header lines of an old encrypted key, if they are at `p`. */
static const char *pem_copy_headers(struct strbuf *out, const char *p)
{
	static const char *const names[] = {"Proc-Type:", "DEK-Info:"};
	static const char space[] = " \t\r\n";

	for (size_t i = 0; i < ARRAY_LEN(names); i++) {
		size_t len = strlen(names[i]);

		p += strspn(p, space);
		if (strncmp(p, names[i], len) != 0)
			return p;
		len += strspn(p + len, " ");
		len += strcspn(p + len, space);
		strbuf_addf(out, "%.*s\n", (int)len, p);
		p += len;
	}
	strbuf_addch(out, '\n');
	return p;
}

static bool pem_is_commented_out(const char *text, const char *p)
{
	while (p > text && p[-1] == ' ')
		p--;
	return p > text && p[-1] == '#';
}

/* Java takes white space anywhere: texts are indented, or on the one line of a property. OpenSSL does not. */
static void fold_lines(struct strbuf *out, const char *text)
{
	const char *p = strstr(text, "-----BEGIN ");

	while (p) {
		bool is_comment = pem_is_commented_out(text, p);

		if (!is_comment)
			p = fold_base64(out,
					pem_copy_headers(out, copy_boundary(out, p)));
		if (!is_comment && *p)
			p = copy_boundary(out, p);
		p = strstr(p + is_comment, "-----BEGIN ");
	}
}

/* ---- its blocks -------------------------------------------------------------------------- */

struct pem_block {
	char *name;   /* "CERTIFICATE" */
	char *header; /* the encryption of an old key */
	unsigned char *bytes;
	long len;
};

static void release_block(struct pem_block *b)
{
	OPENSSL_free(b->name);
	OPENSSL_free(b->header);
	OPENSSL_clear_free(b->bytes, (size_t)b->len);
}

static int give_password(char *buf, int cap, UNUSED int is_writing, void *arg)
{
	const char *password = arg;
	size_t n = password ? strlen(password) : 0;

	if (!password || n >= (size_t)cap)
		return -1;
	memcpy(buf, password, n + 1);
	return (int)n;
}

/* "RSA PRIVATE KEY" and the like, whose encryption costs one round. */
static enum keystore_result read_old_key(struct pem_block *b,
					 const struct keystore_source *s,
					 struct keystore_parts *out)
{
	union {
		const char *text;
		void *arg;
	} password = {.text = s->key_password ? s->key_password : s->password};
	const unsigned char *at = b->bytes;
	EVP_CIPHER_INFO cipher;
	EVP_PKEY *key;

	if (PEM_get_EVP_CIPHER_INFO(b->header, &cipher) != 1)
		return KEYSTORE_UNSUPPORTED;
	if (cipher.cipher && !password.text)
		return KEYSTORE_NO_PASSWORD;
	if (PEM_do_header(&cipher, b->bytes, &b->len, give_password, password.arg) != 1)
		return KEYSTORE_WRONG_PASSWORD;
	key = d2i_AutoPrivateKey(NULL, &at, b->len);
	if (key)
		return keystore_add_key(out, key);
	return cipher.cipher ? KEYSTORE_WRONG_PASSWORD : KEYSTORE_BROKEN;
}

static enum keystore_result read_closed_key(const struct pem_block *b,
					    const struct keystore_source *s,
					    struct keystore_parts *out)
{
	const unsigned char *at = b->bytes;
	X509_SIG *closed = d2i_X509_SIG(NULL, &at, b->len);
	enum keystore_result result = closed ? keystore_open_key(out, closed, s)
					     : KEYSTORE_BROKEN;

	X509_SIG_free(closed);
	return result;
}

static enum keystore_result pem_read_certificate(const struct pem_block *b,
						 struct keystore_parts *out)
{
	const unsigned char *at = b->bytes;

	if (strcmp(b->name, PEM_STRING_X509_TRUSTED) == 0)
		return keystore_add_certificate(out, d2i_X509_AUX(NULL, &at, b->len));
	return keystore_add_certificate(out, d2i_X509(NULL, &at, b->len));
}

static bool is_certificate(const char *name)
{
	return strcmp(name, PEM_STRING_X509) == 0 ||
	       strcmp(name, PEM_STRING_X509_OLD) == 0 ||
	       strcmp(name, PEM_STRING_X509_TRUSTED) == 0;
}

static enum keystore_result read_block(struct pem_block *b,
				       const struct keystore_source *s,
				       struct keystore_parts *out)
{
	if (is_certificate(b->name))
		return pem_read_certificate(b, out);
	if (!s->wants_key || out->n_keys || !strstr(b->name, "PRIVATE KEY"))
		return KEYSTORE_READ; /* parameters, requests, a second key */
	if (strcmp(b->name, PEM_STRING_PKCS8) == 0)
		return read_closed_key(b, s, out);
	return read_old_key(b, s, out);
}

static enum keystore_result read_blocks(BIO *bio, const struct keystore_source *s,
					struct keystore_parts *out)
{
	enum keystore_result result = KEYSTORE_READ;
	struct pem_block b = {0};

	while (result == KEYSTORE_READ &&
	       PEM_read_bio(bio, &b.name, &b.header, &b.bytes, &b.len) == 1) {
		result = read_block(&b, s, out);
		release_block(&b);
		b = (struct pem_block){0};
	}
	return result;
}

enum keystore_result keystore_read_pem(const struct keystore_source *s,
				       struct keystore_parts *out)
{
	struct strbuf text = STRBUF_INIT, folded = STRBUF_INIT;
	enum keystore_result result;
	BIO *bio;

	strbuf_add(&text, s->bytes, s->len);
	fold_lines(&folded, strbuf_text(&text));
	bio = BIO_new_mem_buf(strbuf_text(&folded), (int)folded.len);
	if (!bio)
		abort(); /* out of memory */
	result = read_blocks(bio, s, out);
	BIO_free(bio);
	strbuf_wipe(&text);
	strbuf_wipe(&folded);
	return result;
}
