#include "kafka/security/keystore_parts.h"

#include "base/mem.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>

/* A store that asks for more than a few seconds of hashing is broken or hostile. */
enum { MAX_ROUNDS = 4000000 };

/* ---- what the kinds of stores have in common --------------------------------------------- */

enum keystore_result keystore_add_certificate(struct keystore_parts *p, X509 *x)
{
	if (!x)
		return KEYSTORE_BROKEN;
	if (sk_X509_num(p->certificates) >= KEYSTORE_MAX_CERTIFICATES) {
		X509_free(x);
		return KEYSTORE_TOO_LARGE;
	}
	if (sk_X509_push(p->certificates, x) == 0)
		abort(); /* out of memory */
	return KEYSTORE_READ;
}

enum keystore_result keystore_add_key(struct keystore_parts *p, EVP_PKEY *key)
{
	if (!key)
		return KEYSTORE_BROKEN;
	if (p->n_keys == KEYSTORE_MAX_KEYS) {
		EVP_PKEY_free(key);
		return KEYSTORE_TOO_LARGE;
	}
	p->keys[p->n_keys++] = key;
	return KEYSTORE_READ;
}

enum keystore_result keystore_skip_key(const struct keystore_parts *p)
{
	return p->n_keys ? KEYSTORE_READ : KEYSTORE_WRONG_PASSWORD;
}

/* The rounds of a key derivation; -1: not supported. */
static int64_t rounds_of_pbkdf2(const ASN1_TYPE *parameter)
{
	PBKDF2PARAM *p = ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBKDF2PARAM),
						   parameter);
	int64_t rounds = -1;

	if (!p || ASN1_INTEGER_get_int64(&rounds, p->iter) != 1)
		rounds = -1;
	PBKDF2PARAM_free(p);
	return rounds;
}

static int64_t rounds_of_pbes2(const ASN1_TYPE *parameter)
{
	PBE2PARAM *p = ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBE2PARAM), parameter);
	int64_t rounds = -1;

	if (p && OBJ_obj2nid(p->keyfunc->algorithm) == NID_id_pbkdf2)
		rounds = rounds_of_pbkdf2(p->keyfunc->parameter);
	PBE2PARAM_free(p);
	return rounds;
}

static int64_t rounds_of_pbes1(const ASN1_TYPE *parameter)
{
	PBEPARAM *p = ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBEPARAM), parameter);
	int64_t rounds = -1;

	if (!p || ASN1_INTEGER_get_int64(&rounds, p->iter) != 1)
		rounds = -1;
	PBEPARAM_free(p);
	return rounds;
}

enum keystore_result keystore_count_rounds(struct keystore_parts *p,
					   const X509_ALGOR *algorithm)
{
	int64_t rounds = OBJ_obj2nid(algorithm->algorithm) == NID_pbes2
				 ? rounds_of_pbes2(algorithm->parameter)
				 : rounds_of_pbes1(algorithm->parameter);

	if (rounds < 0)
		return KEYSTORE_UNSUPPORTED;
	if (rounds > MAX_ROUNDS - p->rounds)
		return KEYSTORE_TOO_LARGE;
	p->rounds += (long)rounds;
	return KEYSTORE_READ;
}

enum keystore_result keystore_open_key(struct keystore_parts *p, const X509_SIG *closed,
				       const struct keystore_source *s)
{
	const char *password = s->key_password ? s->key_password : s->password;
	const X509_ALGOR *algorithm;
	enum keystore_result result;
	PKCS8_PRIV_KEY_INFO *opened;
	EVP_PKEY *key;

	if (!password)
		return KEYSTORE_NO_PASSWORD;
	X509_SIG_get0(closed, &algorithm, NULL);
	result = keystore_count_rounds(p, algorithm);
	if (result != KEYSTORE_READ)
		return result;
	opened = PKCS8_decrypt(closed, password, (int)strlen(password));
	if (!opened)
		return keystore_skip_key(p);
	key = EVP_PKCS82PKEY(opened);
	PKCS8_PRIV_KEY_INFO_free(opened);
	return key ? keystore_add_key(p, key) : KEYSTORE_UNSUPPORTED;
}

/* ---- to PEM ------------------------------------------------------------------------------ */

/* Takes `bio`, whose memory OpenSSL wipes. NULL for an empty text. */
static char *bio_free_to_text(BIO *bio)
{
	char *bytes = NULL;
	long len = BIO_get_mem_data(bio, &bytes);
	char *text = len > 0 ? xstrndup(bytes, (size_t)len) : NULL;

	BIO_free(bio);
	return text;
}

static BIO *bio_new_memory(void)
{
	BIO *bio = BIO_new(BIO_s_mem());

	if (!bio)
		abort(); /* out of memory */
	return bio;
}

static char *all_certificates(const struct keystore_parts *p)
{
	BIO *bio = bio_new_memory();

	for (int i = 0; i < sk_X509_num(p->certificates); i++)
		(void)PEM_write_bio_X509(bio, sk_X509_value(p->certificates, i));
	return bio_free_to_text(bio);
}

static X509 *find_own(const struct keystore_parts *p, const EVP_PKEY *key)
{
	for (int i = 0; i < sk_X509_num(p->certificates); i++) {
		X509 *x = sk_X509_value(p->certificates, i);

		if (X509_check_private_key(x, key) == 1)
			return x;
	}
	return NULL;
}

static X509 *find_issuer(const struct keystore_parts *p, X509 *of)
{
	for (int i = 0; i < sk_X509_num(p->certificates); i++) {
		X509 *x = sk_X509_value(p->certificates, i);

		if (x != of && X509_check_issued(x, of) == X509_V_OK)
			return x;
	}
	return NULL;
}

/* Ends at a certificate that signed itself; a circle is as long as a chain can be. */
static char *own_chain(const struct keystore_parts *p, const EVP_PKEY *key)
{
	enum { LONGEST_CHAIN = 10 };
	BIO *bio = bio_new_memory();
	X509 *x = find_own(p, key);

	for (int i = 0; x && i < LONGEST_CHAIN; i++) {
		(void)PEM_write_bio_X509(bio, x);
		x = X509_check_issued(x, x) == X509_V_OK ? NULL : find_issuer(p, x);
	}
	return bio_free_to_text(bio);
}

static char *open_key_text(EVP_PKEY *key)
{
	BIO *bio = bio_new_memory();

	(void)PEM_write_bio_PKCS8PrivateKey(bio, key, NULL, NULL, 0, NULL, NULL);
	return bio_free_to_text(bio);
}

static void keystore_write_keys(const struct keystore_parts *p, struct client_keys *out)
{
	for (size_t i = 0; i < p->n_keys; i++) {
		struct client_key *key = GROW(out->items, out->len);

		key->chain_pem = own_chain(p, p->keys[i]);
		key->key_pem = open_key_text(p->keys[i]);
	}
}

/* ---- which kind, and what went wrong ----------------------------------------------------- */

static bool starts_with(const struct keystore_source *s, const char *magic)
{
	size_t n = strlen(magic);

	return s->len >= n && memcmp(s->bytes, magic, n) == 0;
}

static enum keystore_result read_parts(const struct keystore_source *s,
				       struct keystore_parts *out)
{
	if (s->len > KEYSTORE_MAX_BYTES)
		return KEYSTORE_TOO_LARGE;
	if (starts_with(s, "\xfe\xed\xfe\xed"))
		return keystore_read_jks(s, out);
	if (starts_with(s, "\xce\xce\xce\xce")) /* JCEKS */
		return KEYSTORE_UNSUPPORTED;
	if (starts_with(s, "\x30")) /* an ASN.1 sequence */
		return keystore_read_pkcs12(s, out);
	return keystore_read_pem(s, out);
}

static int keystore_fail(const struct keystore_source *s, enum keystore_result result,
			 struct err *e)
{
	static const char *const texts[] = {
		[KEYSTORE_BROKEN] =
			"is no store of certificates (PEM, PKCS12 or JKS), or is cut short",
		[KEYSTORE_WRONG_PASSWORD] = "the password is wrong",
		[KEYSTORE_NO_PASSWORD] = "needs a password, and none is set",
		[KEYSTORE_UNSUPPORTED] =
			"cannot be read; keytool -importkeystore -deststoretype PKCS12 converts it",
		[KEYSTORE_TOO_LARGE] =
			"is larger, or asks for more work, than any store of use",
	};

	return err_set(e, CODE_KEYSTORE, "%s: %s", s->name, texts[result]);
}

int keystore_read(const struct keystore_source *source, struct keystore *out,
		  struct err *e)
{
	struct keystore_parts parts = {.certificates = sk_X509_new_null()};
	enum keystore_result result;

	*out = (struct keystore){0};
	if (!parts.certificates)
		abort(); /* out of memory */
	result = read_parts(source, &parts);
	if (result == KEYSTORE_READ && sk_X509_num(parts.certificates) == 0 &&
	    !parts.n_keys)
		result = KEYSTORE_BROKEN;
	if (result == KEYSTORE_READ) {
		out->certificates_pem = all_certificates(&parts);
		keystore_write_keys(&parts, &out->keys);
	}
	sk_X509_pop_free(parts.certificates, X509_free);
	for (size_t i = 0; i < parts.n_keys; i++)
		EVP_PKEY_free(parts.keys[i]);
	ERR_clear_error();
	return result == KEYSTORE_READ ? 0 : keystore_fail(source, result, e);
}

void keystore_release(struct keystore *k)
{
	free(k->certificates_pem);
	client_keys_release(&k->keys);
	*k = (struct keystore){0};
}
