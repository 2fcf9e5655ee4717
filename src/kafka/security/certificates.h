/*
 * certificates.h - questions about the certificates of a PEM text.
 *
 * Owner: texts are borrowed, results are the caller's. Threads: any. Fails: never; a text ends where it
 * cannot be read.
 */
#ifndef KAFKA_SECURITY_CERTIFICATES_H
#define KAFKA_SECURITY_CERTIFICATES_H

#include "base/base.h"

#include <openssl/x509.h>

/* Was one of them signed by one of `issuers`? */
bool certificates_have_issuer(const char *pem, const STACK_OF(X509_NAME) * issuers);

/* Is the certificate with this DER form among them? */
bool certificates_contain(const char *pem, const void *der, size_t len);

/* A chain without its first certificate and without its root, as PEM. */
char *certificates_intermediate(const char *chain_pem);

#endif
