/*
 * system_ca.h - the certificate authorities of this system. OpenSSL and libcurl look for them where the distribution
 * that built them has them; those in kchaos's archive also run on others. Threads: any. Results are borrowed.
 */
#ifndef BASE_SYSTEM_CA_H
#define BASE_SYSTEM_CA_H

/* The file of SSL_CERT_FILE, or else the system's bundle. NULL: there is no such file. */
const char *system_ca_file(void);

/* The folder of SSL_CERT_DIR, or NULL. */
const char *system_ca_folder(void);

/* The system's bundle if OpenSSL would find no authorities by itself, or else NULL. */
const char *system_ca_file_for_openssl(void);

#endif
