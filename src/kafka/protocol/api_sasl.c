#include "kafka/protocol/api_sasl.h"

#include "base/mem.h"

void sasl_handshake_request(struct strbuf *body, const char *mechanism)
{
	wire_put_str16(body, mechanism);
}

int sasl_handshake_decode(struct sasl_handshake *out, struct wire_reader *r,
			  struct err *e)
{
	int16_t error = wire_get_i16(r);
	size_t n = wire_get_count32(r, sizeof(int16_t));
	struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < n && !r->bad; i++) {
		size_t len = wire_get_u16(r);
		const uint8_t *name = wire_get_bytes(r, len);

		strbuf_addstr(&names, i ? ", " : "");
		strbuf_add(&names, name, name ? len : 0);
	}
	if (wire_done(r, KAPI_SASL_HANDSHAKE, e) < 0) {
		strbuf_release(&names);
		return -1;
	}
	*out = (struct sasl_handshake){.error = error,
				       .mechanisms = strbuf_detach(&names)};
	return 0;
}

void sasl_handshake_release(struct sasl_handshake *h)
{
	free(h->mechanisms);
	*h = (struct sasl_handshake){0};
}

void sasl_authenticate_request(struct strbuf *body, const struct strbuf *message)
{
	wire_put_i32(body, (int32_t)message->len);
	strbuf_add(body, message->buf, message->len);
}

int sasl_authenticate_decode(struct sasl_answer *out, struct wire_reader *r,
			     struct err *e)
{
	struct sasl_answer a = {.error = wire_get_i16(r)};
	int16_t len = wire_get_i16(r);
	const uint8_t *text = len < 0 ? NULL : wire_get_bytes(r, (size_t)len);

	a.message = text ? xstrndup((const char *)text, (size_t)len) : NULL;
	a.len = wire_get_count32(r, 1);
	a.bytes = wire_get_bytes(r, a.len);
	a.session_ms = wire_get_i64(r);
	if (wire_done(r, KAPI_SASL_AUTHENTICATE, e) < 0) {
		sasl_answer_release(&a);
		return -1;
	}
	*out = a;
	return 0;
}

void sasl_answer_release(struct sasl_answer *a)
{
	free(a->message);
	*a = (struct sasl_answer){0};
}
