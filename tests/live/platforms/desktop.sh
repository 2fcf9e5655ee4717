#!/bin/bash
# A Mac with Docker Desktop and Apache's image, imitated: the portable build, nodes with BusyBox, and what desktop.py says.
# Each case runs there and as usual, and must have the same verdict and kinds of findings. CASES names some, with commas.
# Covers: src/base/os_portable src/application/capture/peers src/application/capture/socket_owners src/docker/local_network src/application/fault/application_parts
# Covers: tests/data/applications/desktop/ tests/live/platforms/desktop.py
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
applications=$top/tests/data/applications
image=kchaos/kafka:$(cat "$top/compose/image/VERSION")-busybox
export PATH=/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin

# As on Alpine, BusyBox is the shell and every tool that it has.
build_image() {
	docker build -q --network none --force-rm -t "$image" - >/dev/null <<DOCKERFILE
FROM $("$top/compose/image/get.sh" --print)
LABEL io.kchaos.stands-for=
USER root
RUN for name in \$(busybox --list | grep -vx busybox); do for folder in /bin /usr/bin; do \\
	[ ! -e "\$folder/\$name" ] || busybox ln -sf "\$(command -v busybox)" "\$folder/\$name"; done; done
USER appuser
DOCKERFILE
}

# The user nobody may not be able to read the clone, so all that it needs is copied.
prepare() {
	local libraries
	[[ $(id -u) = 0 && -x /usr/bin/python3 ]] || skip_all "it needs root, and the Python of the system"
	"$top/compose/image/helper.sh" && libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores) && build_image || exit 3
	make -s -C "$top" -j"$(nproc)" PORTABLE=1 PREFIX="$work/mac" install >/dev/null || exit 3
	cp -R "$libraries/stores" "$work/python"
	cp -R "$applications/desktop" "$work/project"
	cp "$applications/student/confluent_producer.py" "$work/project/producer.py"
	sed -E 's/\$\{KAFKA([123])_PORT:-[0-9]*\}/@\1/; s/@1/9092/; s/@2/9093/; s/@3/9094/' "$top/compose/combined-3.yaml" >"$work/project/student.yaml"
	export PYTHONPATH=$work/python
	cd "$work/project" || exit 3
	chmod -R a+rwX "$work"
}

usual() { "$KCHAOS" "$2" --project "$project" -o "$work/$1" "${@:3}" >"$work/$1.out" 2>"$work/$1.err"; }

imitated() {
	rm -f kchaos-check*.yaml
	KAFKA_IMAGE=$image XDG_STATE_HOME=$work/mac/state python3 "$here/desktop.py" "$work/mac" \
		"$work/mac/bin/kchaos" "$2" --project "$project" -o "$work/$1" "${@:3}" >"$work/$1.out" 2>"$work/$1.err"
}

# Whether a kill repeats a record is a matter of chance.
outcome() {
	field "$1" '(r["verdict"], [x["verdict"] for x in r["expectations"]],
		sorted({p["kind"] for c in (r.get("application") or {}).get("clients", []) for p in c["problems"]} - {"processed-twice"}))'
}

# compare NAME EXIT-CODE ARGUMENTS...
compare() {
	record "$1" usual "$1" "${@:3}"
	check "$1: it ends with $2 as usual" is "$rc" "$2" "$1"
	record "$1-imitated" imitated "$1-imitated" "${@:3}"
	check "$1: and in the imitation" is "$rc" "$2" "$1-imitated"
	echo "# $(outcome "$1")"$'\n'"# $(outcome "$1-imitated")"
	check "$1: the verdicts and the kinds of findings are the same" test "$(outcome "$1")" = "$(outcome "$1-imitated")"
	check "$1: nothing is blamed on the address of the host" test -z "$(grep 192.168.65.1 "$work/$1-imitated.out")"
}

case_minority() {
	compare minority 0 run minority-outage.yaml
	check "the daemon was taken for Docker Desktop" grep -q "Docker Desktop" "$work/minority-imitated/run.json"
}

case_homework() { compare homework 0 run homework --compose student.yaml --records 20000 --program "python3 producer.py"; }

case_programs() {
	compare programs 0 check --program "python3 api.py 18347" --program "python3 worker.py" \
		--url http://127.0.0.1:18347/ --body '{id}' --arrives topic:orders --arrives topic:invoices
	check "the worker dies of the poison record, and of nothing else" grep -qF "['poison'])" <(outcome programs-imitated)
	check "its killed member is removed from the group" grep -q '[1-9] members\? removed' "$work/programs-imitated/events.jsonl"
}

case_grace() {
	compare grace 0 run deployed.yaml
	check "a reader that needs 2 s for SIGTERM is not killed" grep -qF "[])" <(outcome grace-imitated)
}

live prepare
IFS=, read -ra cases <<<"${CASES:-minority,grace,programs,homework}"
for one in "${cases[@]}"; do "case_$one"; done
live check "nothing is left" nothing_left
live docker rmi "$image" >/dev/null
