#include "base/system_text.h"
#include "unit.h"

static const struct {
	const char *line;
	enum system_error error;
	bool is_found;
} lines[] = {
	{"java.net.UnknownHostException: kafka: Try again", SYSTEM_LOOKUP_FAILED, true},
	{"java.net.UnknownHostException: kafka: Temporary failure in name resolution",
	 SYSTEM_LOOKUP_FAILED, true},
	{"socket.gaierror: [Errno -3] Try again\n", SYSTEM_LOOKUP_FAILED, true},
	{"The coordinator is loading. Try again", SYSTEM_LOOKUP_FAILED, false},
	{"request failed: Try again later", SYSTEM_LOOKUP_FAILED, false},
	{"FileNotFoundException: /a/0.log (No file descriptors available)",
	 SYSTEM_TOO_MANY_FILES, true},
	{"java.io.IOException: I/O error", SYSTEM_IO_ERROR, true},
	{"Unexpected I/O error in the selector", SYSTEM_IO_ERROR, false},
	{"java.io.IOException: I/O error", SYSTEM_NO_ERROR, false},
};

LOOP_TEST(the_words_of_both_libraries_are_found_where_they_are_an_error, ARRAY_LEN(lines))
{
	ck_assert_int_eq(system_error_in(lines[_i].line, lines[_i].error) != NULL,
			 lines[_i].is_found);
}
