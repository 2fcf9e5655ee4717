/*
 * PKCS12, which Java writes since version 9. Its certificates may be encrypted in a way that OpenSSL
 * only has in its provider for old algorithms (RC2, of Java 8 and OpenSSL 1): that one is asked when
 * the password was right and decrypting failed all the same.
 */
#include "kafka/security/keystore_parts.h"

#include "base/shipped.h"

#include <openssl/pkcs12.h>
#include <openssl/provider.h>

enum { MAX_NESTING = 4 };

/* What stands in a store: bags of certificates and keys, in safes of which some are encrypted. */
struct pkcs12_reader {
	const struct keystore_source *source;
	struct keystore_parts *out;
	const char *password; /* as it was right for the whole; may be NULL */
	int password_len;
};

/* ---- old algorithms ---------------------------------------------------------------------- */

/* The archive has an OpenSSL of its own, and the module that goes with it. */
static OSSL_PROVIDER *load_legacy_provider(OSSL_LIB_CTX *context)
{
	char *bundled = shipped_below_prefix("lib/kchaos/ossl-modules");

	if (bundled && OSSL_PROVIDER_set_default_search_path(context, bundled) != 1)
		abort(); /* out of memory */
	free(bundled);
	return OSSL_PROVIDER_load(context, "legacy");
}

/* Decrypts a safe with OpenSSL's old algorithms; nothing of them is needed behind it. */
static STACK_OF(PKCS12_SAFEBAG) * unpack_old(PKCS7 *safe, const struct pkcs12_reader *r)
{
	OSSL_LIB_CTX *context = OSSL_LIB_CTX_new(), *before;
	OSSL_PROVIDER *legacy, *standard;
	STACK_OF(PKCS12_SAFEBAG) * bags;

	if (!context)
		abort(); /* out of memory */
	legacy = load_legacy_provider(context);
	standard = OSSL_PROVIDER_load(context, "default");
	before = OSSL_LIB_CTX_set0_default(context); /* of this thread */
	bags = PKCS12_unpack_p7encdata(safe, r->password, r->password_len);
	(void)OSSL_LIB_CTX_set0_default(before);
	if (legacy)
		(void)OSSL_PROVIDER_unload(legacy);
	if (standard)
		(void)OSSL_PROVIDER_unload(standard);
	OSSL_LIB_CTX_free(context);
	return bags;
}

/* ---- bags -------------------------------------------------------------------------------- */

static enum keystore_result read_bags(struct pkcs12_reader *r,
				      const STACK_OF(PKCS12_SAFEBAG) * bags, int nesting);

static enum keystore_result read_open_key(struct pkcs12_reader *r,
					  const PKCS12_SAFEBAG *bag)
{
	const PKCS8_PRIV_KEY_INFO *key = PKCS12_SAFEBAG_get0_p8inf(bag);

	return keystore_add_key(r->out, key ? EVP_PKCS82PKEY(key) : NULL);
}

static enum keystore_result read_bag(struct pkcs12_reader *r, const PKCS12_SAFEBAG *bag,
				     int nesting)
{
	bool wants_key = r->source->wants_key;

	switch (PKCS12_SAFEBAG_get_nid(bag)) {
	case NID_certBag:
		if (PKCS12_SAFEBAG_get_bag_nid(bag) != NID_x509Certificate)
			return KEYSTORE_READ;
		return keystore_add_certificate(r->out, PKCS12_SAFEBAG_get1_cert(bag));
	case NID_keyBag: return wants_key ? read_open_key(r, bag) : KEYSTORE_READ;
	case NID_pkcs8ShroudedKeyBag:
		if (!wants_key)
			return KEYSTORE_READ;
		return keystore_open_key(r->out, PKCS12_SAFEBAG_get0_pkcs8(bag),
					 r->source);
	case NID_safeContentsBag:
		if (nesting == MAX_NESTING)
			return KEYSTORE_TOO_LARGE;
		return read_bags(r, PKCS12_SAFEBAG_get0_safes(bag), nesting + 1);
	default: return KEYSTORE_READ; /* lists of revoked ones, secrets */
	}
}

static enum keystore_result read_bags(struct pkcs12_reader *r,
				      const STACK_OF(PKCS12_SAFEBAG) * bags, int nesting)
{
	enum keystore_result result = KEYSTORE_READ;

	for (int i = 0; i < sk_PKCS12_SAFEBAG_num(bags) && result == KEYSTORE_READ; i++)
		result = read_bag(r, sk_PKCS12_SAFEBAG_value(bags, i), nesting);
	return result;
}

/* ---- safes ------------------------------------------------------------------------------- */

static enum keystore_result read_encrypted_safe(struct pkcs12_reader *r, PKCS7 *safe)
{
	enum keystore_result result;
	STACK_OF(PKCS12_SAFEBAG) * bags;

	if (!safe->d.encrypted || !safe->d.encrypted->enc_data)
		return KEYSTORE_BROKEN;
	if (!r->source->password)
		return KEYSTORE_NO_PASSWORD;
	result = keystore_count_rounds(r->out, safe->d.encrypted->enc_data->algorithm);
	if (result != KEYSTORE_READ)
		return result;
	bags = PKCS12_unpack_p7encdata(safe, r->password, r->password_len);
	if (!bags)
		bags = unpack_old(safe, r);
	if (!bags)
		return KEYSTORE_UNSUPPORTED;
	result = read_bags(r, bags, 0);
	sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
	return result;
}

static enum keystore_result read_safe(struct pkcs12_reader *r, PKCS7 *safe)
{
	enum keystore_result result;
	STACK_OF(PKCS12_SAFEBAG) * bags;

	if (PKCS7_type_is_encrypted(safe))
		return read_encrypted_safe(r, safe);
	if (!PKCS7_type_is_data(safe))
		return KEYSTORE_UNSUPPORTED;
	bags = PKCS12_unpack_p7data(safe);
	if (!bags)
		return KEYSTORE_BROKEN;
	result = read_bags(r, bags, 0);
	sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
	return result;
}

static enum keystore_result read_safes(struct pkcs12_reader *r, const PKCS12 *store)
{
	STACK_OF(PKCS7) *safes = PKCS12_unpack_authsafes(store);
	enum keystore_result result = safes ? KEYSTORE_READ : KEYSTORE_BROKEN;

	for (int i = 0; i < sk_PKCS7_num(safes) && result == KEYSTORE_READ; i++)
		result = read_safe(r, sk_PKCS7_value(safes, i));
	sk_PKCS7_pop_free(safes, PKCS7_free);
	return result;
}

/* ---- the whole --------------------------------------------------------------------------- */

/* A missing password and an empty one are different texts in PKCS12, and writers disagree on them. */
static enum keystore_result check_password(struct pkcs12_reader *r, PKCS12 *store)
{
	const ASN1_INTEGER *rounds;
	int64_t n = 1;

	if (!PKCS12_mac_present(store))
		return KEYSTORE_READ; /* only what is encrypted needs it */
	PKCS12_get0_mac(NULL, NULL, NULL, &rounds, store);
	if (rounds && ASN1_INTEGER_get_int64(&n, rounds) != 1)
		return KEYSTORE_BROKEN;
	if (n < 1 || n > 1000000)
		return KEYSTORE_TOO_LARGE;
	if (PKCS12_verify_mac(store, r->password, r->password_len) == 1)
		return KEYSTORE_READ;
	if (r->password_len > 0)
		return KEYSTORE_WRONG_PASSWORD;
	r->password = r->password ? NULL : "";
	if (PKCS12_verify_mac(store, r->password, 0) == 1)
		return KEYSTORE_READ;
	return r->source->password ? KEYSTORE_WRONG_PASSWORD : KEYSTORE_NO_PASSWORD;
}

enum keystore_result keystore_read_pkcs12(const struct keystore_source *s,
					  struct keystore_parts *out)
{
	const unsigned char *at = s->bytes;
	PKCS12 *store = d2i_PKCS12(NULL, &at, (long)s->len);
	struct keystore_source source = *s;
	struct pkcs12_reader r = {.source = &source,
				  .out = out,
				  .password = s->password,
				  .password_len = s->password ? (int)strlen(s->password)
							      : 0};
	enum keystore_result result;

	if (!store)
		return KEYSTORE_BROKEN;
	result = check_password(&r, store);
	if (!source.password && PKCS12_mac_present(store))
		source.password = ""; /* the check has tried that one */
	if (result == KEYSTORE_READ)
		result = read_safes(&r, store);
	PKCS12_free(store);
	return result;
}
