#include "kafka/security/scram.h"

#include "base/base64.h"
#include "base/mem.h"
#include "base/str.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

enum { MAX_SALT = 1024, MAX_MESSAGE = 4096 };

static const EVP_MD *scram_digest(const struct scram *s)
{
	return s->hash_bits == 512 ? EVP_sha512() : EVP_sha256();
}

static size_t hash_size(const struct scram *s)
{
	return (size_t)s->hash_bits / 8;
}

/* ---- texts ------------------------------------------------------------------------------- */

/* False: no base64, or more than there is of use. */
static bool read_base64(const char *text, struct strbuf *out)
{
	size_t len = strlen(text);

	if (len == 0 || len % 4 != 0 || len / 4 * 3 > MAX_SALT || strpbrk(text, "-_"))
		return false;
	strbuf_clear(out);
	return str_starts("==", base64_read(text, out));
}

/* Commas separate the fields of a message, and "=" stands behind their names. */
static void scram_append_name(struct strbuf *out, const char *name)
{
	for (; *name; name++) {
		if (*name == ',')
			strbuf_addstr(out, "=2C");
		else if (*name == '=')
			strbuf_addstr(out, "=3D");
		else
			strbuf_addch(out, *name);
	}
}

/* The value of "x=value" in a message; NULL: not in it. Caller frees. */
static char *field_of(const char *message, char name)
{
	const char *p = message;

	while (p && !(p[0] == name && p[1] == '=')) {
		p = strchr(p, ',');
		p = p ? p + 1 : NULL;
	}
	return p ? xstrndup(p + 2, strcspn(p + 2, ",")) : NULL;
}

/* ---- hashes ------------------------------------------------------------------------------ */

static void hmac(const struct scram *s, const uint8_t *key, const void *bytes, size_t n,
		 uint8_t *out)
{
	if (!HMAC(scram_digest(s), key, (int)hash_size(s), bytes, n, out, NULL))
		abort(); /* out of memory */
}

static void salt_password(struct scram *s, const struct strbuf *salt, int rounds)
{
	if (s->rounds == rounds && s->salt.len == salt->len &&
	    memcmp(s->salt.buf, salt->buf, salt->len) == 0)
		return;
	if (PKCS5_PBKDF2_HMAC(s->password, (int)strlen(s->password),
			      (const unsigned char *)salt->buf, (int)salt->len, rounds,
			      scram_digest(s), (int)hash_size(s),
			      s->salted_password) != 1)
		abort(); /* out of memory */
	strbuf_clear(&s->salt);
	strbuf_add(&s->salt, salt->buf, salt->len);
	s->rounds = rounds;
}

/* Appends the proof that the client knows the password, and keeps the one that is expected from the server. */
static void scram_append_proof(struct scram *s, const struct strbuf *auth,
			       struct strbuf *out)
{
	uint8_t client_key[SCRAM_MAX_HASH], stored_key[SCRAM_MAX_HASH];
	uint8_t signature[SCRAM_MAX_HASH], server_key[SCRAM_MAX_HASH];

	hmac(s, s->salted_password, "Client Key", strlen("Client Key"), client_key);
	if (EVP_Digest(client_key, hash_size(s), stored_key, NULL, scram_digest(s),
		       NULL) != 1)
		abort(); /* out of memory */
	hmac(s, stored_key, auth->buf, auth->len, signature);
	for (size_t i = 0; i < hash_size(s); i++)
		signature[i] ^= client_key[i];
	base64_add(out, signature, hash_size(s));

	hmac(s, s->salted_password, "Server Key", strlen("Server Key"), server_key);
	hmac(s, server_key, auth->buf, auth->len, s->server_signature);
	mem_wipe(client_key, sizeof(client_key));
	mem_wipe(server_key, sizeof(server_key));
}

/* ---- messages ---------------------------------------------------------------------------- */

static void make_nonce(struct scram *s)
{
	uint8_t bytes[24];
	unsigned char text[sizeof(bytes) / 3 * 4 + 1];

	if (RAND_bytes(bytes, sizeof(bytes)) != 1)
		abort(); /* no randomness on this machine */
	(void)EVP_EncodeBlock(text, bytes, sizeof(bytes));
	(void)snprintf(s->nonce, sizeof(s->nonce), "%s", (const char *)text);
}

void scram_begin(struct scram *s, int hash_bits, const char *username,
		 const char *password, const char *nonce, struct strbuf *out)
{
	s->hash_bits = hash_bits;
	s->password = password;
	if (nonce)
		(void)snprintf(s->nonce, sizeof(s->nonce), "%s", nonce);
	else
		make_nonce(s);
	strbuf_clear(&s->first);
	strbuf_addstr(&s->first, "n=");
	scram_append_name(&s->first, username);
	strbuf_addf(&s->first, ",r=%s", s->nonce);
	strbuf_addf(out, "n,,%s", strbuf_text(&s->first));
}

void scram_add_extension(struct scram *s, const char *extension, struct strbuf *out)
{
	strbuf_addf(&s->first, ",%s", extension);
	strbuf_addf(out, ",%s", extension);
}

/* Writes the last message, from the nonce, salt and rounds of the server. */
static bool answer_fields(struct scram *s, const char *message, const char *nonce,
			  const char *salt_text, const char *rounds_text,
			  struct strbuf *out)
{
	struct strbuf salt = STRBUF_INIT, auth = STRBUF_INIT;
	int64_t rounds;
	bool ok = str_starts(nonce, s->nonce) && strlen(nonce) > strlen(s->nonce) &&
		  str_to_int(rounds_text, &rounds) && rounds >= SCRAM_MIN_ROUNDS &&
		  rounds <= SCRAM_MAX_ROUNDS && read_base64(salt_text, &salt);

	if (ok) {
		salt_password(s, &salt, (int)rounds);
		strbuf_addf(&auth, "%s,%s,c=biws,r=%s", strbuf_text(&s->first), message,
			    nonce);
		strbuf_addf(out, "c=biws,r=%s,p=", nonce);
		scram_append_proof(s, &auth, out);
	}
	strbuf_release(&salt);
	strbuf_release(&auth);
	return ok;
}

bool scram_answer(struct scram *s, const void *message, size_t len, struct strbuf *out)
{
	char *text = xstrndup(message, len < MAX_MESSAGE ? len : 0);
	char *nonce = field_of(text, 'r'), *salt = field_of(text, 's');
	char *rounds = field_of(text, 'i');
	bool ok = nonce && salt && rounds &&
		  answer_fields(s, text, nonce, salt, rounds, out);

	free(text);
	free(nonce);
	free(salt);
	free(rounds);
	return ok;
}

bool scram_check(struct scram *s, const void *message, size_t len)
{
	char *text = xstrndup(message, len < MAX_MESSAGE ? len : 0);
	char *signature_text = field_of(text, 'v');
	struct strbuf signature = STRBUF_INIT;
	bool ok = signature_text && read_base64(signature_text, &signature) &&
		  signature.len == hash_size(s) &&
		  CRYPTO_memcmp(signature.buf, s->server_signature, signature.len) == 0;

	free(text);
	free(signature_text);
	strbuf_release(&signature);
	return ok;
}

void scram_release(struct scram *s)
{
	strbuf_release(&s->first);
	strbuf_release(&s->salt);
	mem_wipe(s, sizeof(*s));
}
