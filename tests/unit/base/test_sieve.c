#include "base/sieve.h"
#include "unit.h"

#include <stdio.h>
#include <string.h>

#define LINE "WARN узел 1 isn't fenced"

TEST(each_part_of_a_text_is_found)
{
	struct sieve s;
	char part[sizeof(LINE)];

	sieve_init(&s, LINE);
	for (size_t from = 0; from < sizeof(LINE); from++) {
		for (size_t len = 0; from + len < sizeof(LINE); len++) {
			(void)snprintf(part, sizeof(part), "%.*s", (int)len, &LINE[from]);
			ck_assert_msg(sieve_has(&s, part), "'%s'", part);
		}
	}
}

static const char *const lacking[][2] = {
	{"", "a"},        {"abc", "abcd"}, {"abcd", "x"}, {"abcd bcde", "abcde"},
	{LINE, LINE "."},
};

LOOP_TEST(other_words_are_not, sizeof(lacking) / sizeof(*lacking))
{
	struct sieve s;

	sieve_init(&s, lacking[_i][0]);
	ck_assert(!sieve_has(&s, lacking[_i][1]));
}
