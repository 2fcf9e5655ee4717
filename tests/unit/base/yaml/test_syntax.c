/* The line of a syntax error is shown without what looks like a secret. */
#include "base/yaml/tree.h"
#include "diag_kit.h"
#include "unit.h"

static const struct {
	const char *text, *shown;
} mistakes[] = {
	{"DB_PASSWORD: \"swordfish\n", "DB_PASSWORD: \"*********\n"},
	{"a: 1\n\tsasl.password: swordfish\n", "sasl.password: *********\n"},
	{"a: 1\nAPI_TOKEN swordfish\nb: 2\n", "API_TOKEN *********\n"},
	{"env: [SECRET=пароль, A=b\n", "env: [SECRET=******, *=*\n"},
	{"url: pg://me:swordfish@db/x: y\n", "url: pg://me:*********@db/x: y\n"},
	{"a: \x01 password=swordfish\n", " password=*********\n"},
	{"pem: 'MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKc\n",
	 "pem: '***********************************\n"},
	{"do: [kill: controller, keys: 10\n", "do: [kill: controller, keys: 10\n"},
};

LOOP_TEST(secrets_are_masked_and_the_mistake_stays_visible, ARRAY_LEN(mistakes))
{
	const char *text = mistakes[_i].text;
	struct strbuf out = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct yaml_doc doc;

	ck_assert_int_eq(yaml_parse(&doc, "a.yaml", text, strlen(text), &d), -1);
	diags_plain(&d, &out);
	ck_assert_msg(strstr(strbuf_text(&out), mistakes[_i].shown), "%s",
		      strbuf_text(&out));
	ck_assert_ptr_null(strstr(strbuf_text(&out), "swordfish"));
	strbuf_release(&out);
	diags_release(&d);
	yaml_release(&doc);
}
