#!/bin/bash
# Each row of the table of the C library's texts finds what musl and glibc really say, also in the messages of GNU's tools and of BusyBox.
# Covers: src/base/system_text
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
"$top/compose/host/packages.sh" musl || exit 3

cat >"$work/texts.c" <<'C'
#include "base/system_text.h"
#include <stdio.h>

int main(int argc, char **argv)
{
	int missed = 0;

	if (argc == 3)
		return !system_error_in(argv[2], argv[1][0] == 'f' ? SYSTEM_NO_SPACE : argv[1][0] == 'd' ? SYSTEM_DENIED : SYSTEM_IO_ERROR);
	for (enum system_error e = SYSTEM_NO_ERROR + 1; e < SYSTEM_ERRORS; e++) {
		char line[200];

		snprintf(line, sizeof(line), "java.io.IOException: %s", system_error_own_text(e));
		printf("# %s\n", line);
		missed += !system_error_in(line, e);
	}
	return missed;
}
C

finds_all() { "$1" -I"$top/src" -o "$work/$1" "$work/texts.c" "$top/src/base/system_text.c" && "$work/$1" | tee "$work/$1.out"; }
check "the texts of musl are found" finds_all musl-gcc
check "and those of glibc" finds_all cc
check "some of them differ" test -n "$(diff "$work/musl-gcc.out" "$work/cc.out")"

# tool_says KIND COMMAND... : the table finds that kind of error in what the command prints
tool_says() { "$work/cc" "$1" "$(LC_ALL=C "${@:2}" 2>&1)"; }
for tools in env busybox; do
	check "$tools dd: a full disk" tool_says full $tools dd if=/dev/zero of=/dev/full count=1
	check "$tools cat: a read error" tool_says io $tools cat /proc/self/mem
	check "$tools sh: a file that is no program" tool_says denied $tools sh -c "$work/texts.c"
done
