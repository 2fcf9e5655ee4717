#!/bin/sh
# join.sh FILE SOURCE... : writes a C file that includes the sources, unless it is up to date. The macros of a source end
# with it; its other names must be unique in its folder.
set -eu
file=$1
shift
text=$(awk '
	FNR == 1 { printf "#include \"%s\"\n", substr(FILENAME, length("src/") + 1) }
	$1 == "#define" { sub(/\(.*/, "", $2); print "#undef " $2 }' "$@")
mkdir -p "${file%/*}"
printf '%s\n' "$text" | cmp -s - "$file" || printf '%s\n' "$text" >"$file"
