#!/bin/sh
# Files as C arrays, for the program to carry: embed.sh NAME=FILE ... prints the source of
# a struct asset for each. A file that is absent becomes an empty array. Exit 2: wrong use.
# The compiler needs --embed-dir with the current folder.
set -eu

[ $# -gt 0 ] || {
	echo "usage: embed.sh NAME=FILE ..." >&2
	exit 2
}

echo '#include "base/asset.h"'
for pair in "$@"; do
	file=${pair#*=}
	name=${pair%%=*}
	printf '\nstatic const unsigned char %s[] = {\n' "$name"
	[ ! -e "$file" ] || printf '#embed <%s> suffix(,)\n' "$file"
	printf '0};\nconst struct asset asset_%s = {%s, sizeof(%s) - 1};\n' "$name" "$name" "$name"
done
