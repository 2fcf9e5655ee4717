#include "base/system_ca.h"

#include "base/file.h"

#include <openssl/x509.h>

static const char *const bundles[] = {
	"/etc/ssl/certs/ca-certificates.crt",                /* Debian, Ubuntu, Arch */
	"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora, RHEL */
	"/etc/pki/tls/certs/ca-bundle.crt",                  /* their older name */
	"/etc/ssl/ca-bundle.pem",                            /* SUSE */
};

const char *system_ca_file(void)
{
	const char *chosen = environment_text("SSL_CERT_FILE");

	if (chosen)
		return path_is_file(chosen) ? chosen : NULL;
	for (size_t i = 0; i < ARRAY_LEN(bundles); i++)
		if (path_is_file(bundles[i]))
			return bundles[i];
	return NULL;
}

const char *system_ca_folder(void)
{
	return environment_text("SSL_CERT_DIR");
}

const char *system_ca_file_for_openssl(void)
{
	if (environment_text("SSL_CERT_FILE") || system_ca_folder() ||
	    path_is_dir(X509_get_default_cert_dir()))
		return NULL;
	return system_ca_file();
}
