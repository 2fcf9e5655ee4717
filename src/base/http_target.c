#include "base/http_target.h"

#include "base/str.h"

#include <ctype.h>
#include <curl/curl.h>
#include <netdb.h>
#include <strings.h>

/* Characters that must be escaped in a URL, such as spaces and letters that are not ASCII. */
static bool has_unfit_characters(const char *url)
{
	for (; *url; url++)
		if ((unsigned char)*url <= ' ' || (unsigned char)*url >= 0x7f)
			return true;
	return false;
}

#define NO_HOST "has no host"
#define NO_PORT "has no port from 1 to 65535 after the host"

/* Host and port as libcurl reads them, which also sends the requests. */
static const char *http_target_read(const char *url, struct http_target *out)
{
	CURLU *parts = curl_url();
	CURLUcode code = curl_url_set(parts, CURLUPART_URL, url, 0);
	char *host = NULL, *port = NULL;
	const char *wrong = NULL;
	int64_t number = 0;

	(void)curl_url_get(parts, CURLUPART_HOST, &host,
			   0); /* each stays NULL on failure */
	(void)curl_url_get(parts, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT);
	if (code != CURLUE_OK)
		wrong = code == CURLUE_BAD_PORT_NUMBER ? NO_PORT : NO_HOST;
	else if (!host || strlen(host) >= sizeof(out->host))
		wrong = NO_HOST;
	else if (!port || !str_to_int(port, &number) || number == 0)
		wrong = NO_PORT;
	else
		(void)snprintf(out->host, sizeof(out->host), "%.*s",
			       (int)strcspn(host + (*host == '['), "]"),
			       host + (*host == '['));
	out->port = (int)number;
	curl_free(host);
	curl_free(port);
	curl_url_cleanup(parts);
	return wrong;
}

/* Refuses what libcurl would mend by a guess: no scheme, a slash too many, a colon without port. */
const char *http_target_parse(const char *url, struct http_target *out)
{
	const char *authority = strstr(url, "://");
	size_t n;

	if (has_unfit_characters(url))
		return "has a space, or a character that must be written as % and two "
		       "hex digits";
	if (!authority)
		return "has no 'http://' in front";
	if (strncasecmp(url, "http://", 7) != 0 && strncasecmp(url, "https://", 8) != 0)
		return "is neither http:// nor https://";
	authority += strlen("://");
	n = strcspn(authority, "/?#");
	if (memchr(authority, '@', n))
		return "has a user name or password: send them in the header 'Authorization'";
	if (n == 0 || *authority == ':')
		return NO_HOST;
	return authority[n - 1] == ':' ? NO_PORT : http_target_read(url, out);
}

/* Three digits, 100 to 599. */
static bool read_status(const char *text, int *out)
{
	int value = 0;

	for (int i = 0; i < 3; i++) {
		if (text[i] < '0' || text[i] > '9')
			return false;
		value = 10 * value + (text[i] - '0');
	}
	*out = value;
	return value >= 100 && value <= 599;
}

bool http_statuses_parse(const char *text, struct http_statuses *out)
{
	if (!read_status(text, &out->first))
		return false;
	out->last = out->first;
	if (!text[3])
		return true;
	return text[3] == '-' && read_status(text + 4, &out->last) && !text[7] &&
	       out->first <= out->last;
}

bool http_host_is_address(const char *host)
{
	return strpbrk(host, ".:") || strcmp(host, "localhost") == 0;
}

bool http_host_is_known(const char *host)
{
	struct addrinfo *found = NULL;
	int rc = getaddrinfo(host, NULL, NULL, &found);

	if (rc == 0)
		freeaddrinfo(found);
	return rc != EAI_NONAME;
}

void http_add_encoded(struct strbuf *out, const char *text)
{
	for (; *text; text++)
		if (isalnum((unsigned char)*text) || strchr("-._", *text))
			strbuf_addch(out, *text);
		else
			strbuf_addf(out, "%%%02X", (unsigned)(unsigned char)*text);
}
