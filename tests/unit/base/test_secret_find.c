/* Credentials are found by their names and forms, and nothing else is. */
#include "base/secret.h"
#include "unit.h"

static const char *const found[][2] = {
	{"http://shop:a@api/", "http://shop:***@api/"},
	{"pg://me:p/w@x@db/a@b", "pg://me:***@db/a@b"},
	{"redis://:12@cache", "redis://:***@cache"},
	{"me:pw@tcp(db)/shop", "me:***@tcp(db)/shop"},
	{"http://a/?api_key=k&id={id}", "http://a/?api_key=***&id={id}"},
	{"http://a/?x=1&code=Zq81mmx0", "http://a/?x=1&code=***"},
	{"{\"id\": \"{id}\", \"password\": \"a \\\" b\"}",
	 "{\"id\": \"{id}\", \"password\": \"***\"}"},
	{"{\"auth\":{\"pin\":1234},\"a\":1}", "{\"auth\":{\"pin\":***},\"a\":1}"},
	{"curl -d \"{\\\"apiKey\\\":\\\"k\\\"}\"",
	 "curl -d \"{\\\"apiKey\\\":\\\"***\\\"}\""},
	{"user=me&password=pw&a=b", "user=me&password=***&a=b"},
	{"<password>pw</password>", "<password>***</password>"},
	{"PGPASSWORD=pw psql; ADMIN_TOKEN='a b' x",
	 "PGPASSWORD=*** psql; ADMIN_TOKEN='***' x"},
	{"x --password pw --client-secret=s -v",
	 "x --password *** --client-secret=*** -v"},
	{"x '--password=it'\\''s' y", "x '--password=***' y"},
	{"curl -su x -u me:pw --user 'a:b c'", "curl -su x -u me:*** --user 'a:***'"},
	{"mysql -uroot -ppw; mkdir -p a", "mysql -uroot -p***; mkdir -p a"},
	{"redis-cli -a pw ping", "redis-cli -a *** ping"},
	{"create user a password 'pw'", "create user a password '***'"},
	{"CREATE USER a IDENTIFIED BY 'pw'", "CREATE USER a IDENTIFIED BY '***'"},
	{"curl -H 'Authorization: Bearer t' a", "curl -H 'Authorization: Bearer ***' a"},
	{"curl -H 'X-Api-Key:k' -H \"Cookie: a=b; c=d\"",
	 "curl -H 'X-Api-Key:***' -H \"Cookie: ***\""},
	{"curl -H 'X-Shop: Zq81mmx0'", "curl -H 'X-Shop: ***'"},
	{"sent Bearer ab.cd.ef", "sent Bearer ***"},
	{"x ${DB_PASSWORD:-pw} ${A:-Zq81mmx0}", "x ${DB_PASSWORD:-***} ${A:-***}"},
	{"x --password \"${A:-pw}\"", "x --password \"${A:-***}\""},
	{"[a]\npassword = two words\nb = c", "[a]\npassword = ***\nb = c"},
	{"x tok_4eC39HqLyjWDarjtT1zdp7dc y", "x *** y"},
	{"-----BEGIN PRIVATE KEY-----\nMIIE\n-----END",
	 "-----BEGIN PRIVATE KEY-----***-----END"},
};

LOOP_TEST(a_credential_is_hidden_where_it_stands, ARRAY_LEN(found))
{
	char *hidden = secret_hide_credentials(found[_i][0]);

	ck_assert_str_eq(hidden, found[_i][1]);
	free(hidden);
}

static const char *const kept[] = {
	"http://auth:8080/users/a@b.c?sort=created_at&day=2027-01-08&n=12&id={uuid}",
	"{\"key\": \"order-123456\", \"idempotency_key\": \"k-1\", \"token\": null}",
	"{\"token\": \"{{TOKEN}}\", \"secret\": \"s-{id}\", \"max_tokens\": 100}",
	"PGPASSWORD=$PW psql --no-password shop --password-file a.txt",
	"x --token \"$$T\" --secret $(cat a) -H \"Authorization: Bearer ${T:?}\"",
	"http://me:${PW:?}@api/ ${PORT:-8080} ${API:-http://localhost:8080}",
	"docker run -u 1000:1000 a:1@sha256:0123456789abcdef0123456789abcdef",
	"cat /tmp/0123456789abcdef0123456789abcdef/a; ssl.key=/etc/tls/a.pem",
	"1@kafka1:9093:abc,2@kafka2:9093 auth:psql print.key=true",
	"Basic authentication needs a password and a token",
};

LOOP_TEST(other_texts_stay, ARRAY_LEN(kept))
{
	char *hidden = secret_hide_credentials(kept[_i]);

	ck_assert_str_eq(hidden, kept[_i]);
	free(hidden);
}
