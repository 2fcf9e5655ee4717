#!/bin/bash
# A damaged run is refused and not judged, also if it is older than the checksums.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
run=$work/run

zero_half() {
	local bytes
	bytes=$(wc -c <"$1")
	truncate -s $((bytes / 2)) "$1" && truncate -s "$bytes" "$1"
}

repeat_end() { tail -c 44 "$1" >"$work/end" && cat "$work/end" >>"$1"; }

# is_refused KEPT-RUN FILE COMMAND... : the command damages the file
is_refused() {
	rm -rf "$run"
	unpack "$1" "$run"
	[ -s "$run/$2" ] && "${@:3}" "$run/$2" || return
	"$KCHAOS" report "$run" --format short >"$work/out" 2>"$work/said"
	[ $? = 2 ] && [ ! -s "$work/out" ] && grep -q "$2.*K806" "$work/said"
}

# The first has no list of its files.
for name in guide-first-run coordinator-backoff; do
	for file in settle/found load/checkout-0.produced events.jsonl observer.jsonl snapshots.jsonl; do
		check "$name with zeros in $file" is_refused $name $file zero_half
	done
	check "$name without events.jsonl" is_refused $name events.jsonl rm
	check "or with its first lines only" is_refused $name events.jsonl sed -i 5q
	check "or with an empty one" is_refused $name events.jsonl truncate -s 0
done
for file in capture/writes capture/records capture/stored capture/notes.jsonl settle/arrived; do
	check "zeros in $file" is_refused connect-sink-dies $file zero_half
done
check "a ledger that is too long" is_refused coordinator-backoff load/checkout-0.produced repeat_end
