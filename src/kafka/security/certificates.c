#include "kafka/security/certificates.h"

#include "base/mem.h"

#include <openssl/err.h>
#include <openssl/pem.h>

typedef STACK_OF(X509) certificate_stack;

/* Leaves OpenSSL's queue of errors as it was: a handshake may be under way. */
static certificate_stack *certificates_parse(const char *pem)
{
	certificate_stack *all = sk_X509_new_null();
	BIO *bio = BIO_new_mem_buf(pem, -1);
	X509 *x;

	if (!all || !bio)
		abort(); /* out of memory */
	(void)ERR_set_mark();
	while ((x = PEM_read_bio_X509(bio, NULL, NULL, NULL)) != NULL)
		if (sk_X509_push(all, x) == 0)
			abort(); /* out of memory */
	(void)ERR_pop_to_mark();
	BIO_free(bio);
	return all;
}

bool certificates_have_issuer(const char *pem, const STACK_OF(X509_NAME) * issuers)
{
	certificate_stack *all = certificates_parse(pem);
	bool found = false;

	for (int i = 0; i < sk_X509_num(all); i++)
		for (int k = 0; k < sk_X509_NAME_num(issuers) && !found; k++)
			found = X509_NAME_cmp(X509_get_issuer_name(sk_X509_value(all, i)),
					      sk_X509_NAME_value(issuers, k)) == 0;
	sk_X509_pop_free(all, X509_free);
	return found;
}

bool certificates_contain(const char *pem, const void *der, size_t len)
{
	certificate_stack *all = certificates_parse(pem);
	bool found = false;

	for (int i = 0; i < sk_X509_num(all) && !found; i++) {
		unsigned char *bytes = NULL;
		int n = i2d_X509(sk_X509_value(all, i), &bytes);

		found = n > 0 && (size_t)n == len && memcmp(bytes, der, len) == 0;
		OPENSSL_free(bytes);
	}
	sk_X509_pop_free(all, X509_free);
	return found;
}

char *certificates_intermediate(const char *chain_pem)
{
	certificate_stack *all = certificates_parse(chain_pem);
	BIO *bio = BIO_new(BIO_s_mem());
	char *bytes = NULL, *text;
	long len;

	if (!bio)
		abort(); /* out of memory */
	for (int i = 1; i < sk_X509_num(all); i++)
		if (X509_self_signed(sk_X509_value(all, i), 0) == 0)
			(void)PEM_write_bio_X509(bio, sk_X509_value(all, i));
	len = BIO_get_mem_data(bio, &bytes);
	text = len > 0 ? xstrndup(bytes, (size_t)len) : xstrdup("");
	BIO_free(bio);
	sk_X509_pop_free(all, X509_free);
	return text;
}
