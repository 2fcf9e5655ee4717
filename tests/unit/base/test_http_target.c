/* What an `ask: http` workload may request: URLs and status codes as people type them. */
#include "base/http_target.h"
#include "unit.h"

static const struct {
	const char *url, *host;
	int port;
} urls[] = {
	{"http://orders:8080/new", "orders", 8080},
	{"http://orders/new", "orders", 80},
	{"HTTP://Orders?id=1", "Orders", 80},
	{"https://localhost", "localhost", 443},
	{"https://localhost:8443/a?at=10:30#x", "localhost", 8443},
	{"http://[::1]:8080/", "::1", 8080},
	{"http://[::1]/", "::1", 80},
	{"http://my_app.local:65535/${ID}/***", "my_app.local", 65535},
	{"http://10.0.0.1:1/a@b", "10.0.0.1", 1},
};

LOOP_TEST(a_url_names_host_and_port, ARRAY_LEN(urls))
{
	struct http_target t = {{0}, 0};
	const char *wrong = http_target_parse(urls[_i].url, &t);

	ck_assert_msg(!wrong, "%s", wrong);
	ck_assert_str_eq(t.host, urls[_i].host);
	ck_assert_int_eq(t.port, urls[_i].port);
}

static const struct {
	const char *url, *want;
} no_urls[] = {
	{"localhost:8080", "has no 'http://' in front"},
	{"orders:8080/new", "has no 'http://' in front"},
	{"/new", "has no 'http://' in front"},
	{"", "has no 'http://' in front"},
	{"ftp://orders/new", "is neither http:// nor https://"},
	{"http://", "has no host"},
	{"http:///new", "has no host"},
	{"http://:8080/", "has no host"},
	{"http://[]/", "has no host"},
	{"http://[::1/", "has no host"},
	{"http://orders:/", "has no port from 1 to 65535 after the host"},
	{"http://orders:0/", "has no port from 1 to 65535 after the host"},
	{"http://orders:65536/", "has no port from 1 to 65535 after the host"},
	{"http://orders:http/", "has no port from 1 to 65535 after the host"},
	{"http://[::1]8080/", "has no port from 1 to 65535 after the host"},
	{"http://ops:secret@orders/",
	 "has a user name or password: send them in the header 'Authorization'"},
	{"http://@orders/",
	 "has a user name or password: send them in the header 'Authorization'"},
	{"http://orders/new order",
	 "has a space, or a character that must be written as % and two hex digits"},
	{"http://orders/заказ",
	 "has a space, or a character that must be written as % and two hex digits"},
};

LOOP_TEST(what_is_no_url_says_why, ARRAY_LEN(no_urls))
{
	struct http_target t;
	const char *wrong = http_target_parse(no_urls[_i].url, &t);

	ck_assert_ptr_nonnull(wrong);
	ck_assert_str_eq(wrong, no_urls[_i].want);
}

TEST(a_host_of_any_length_is_no_crash)
{
	char url[1024] = "http://";
	struct http_target t;

	memset(url + 7, 'a', sizeof(url) - 8);
	ck_assert_str_eq(http_target_parse(url, &t), "has no host");
}

TEST(statuses_are_one_or_a_range)
{
	struct http_statuses s;

	ck_assert(http_statuses_parse("200", &s));
	ck_assert(s.first == 200 && s.last == 200);
	ck_assert(http_statuses_parse("200-399", &s));
	ck_assert(s.first == 200 && s.last == 399);
}

static const char *const no_statuses[] = {
	"",   "2xx",  "20",      "2000",        "099",     "600",    "299-200",
	"ok", "200-", "200,204", "200-299-300", "200 299", "200-29", "-200",
};

LOOP_TEST(what_is_no_status_is_refused, ARRAY_LEN(no_statuses))
{
	struct http_statuses s;

	ck_assert(!http_statuses_parse(no_statuses[_i], &s));
}
