# restarts_lib.sh - for the tests of docs/guides/restarts.md: its blocks as files, and Kafka's tools as commands.
# Sourced after lib.sh. The tests work in $work, which the tools see, too.
# shellcheck shell=bash disable=SC2154
image=$("$top/compose/image/get.sh" --print) || exit 1
KCHAOS=$(realpath "$KCHAOS")
mkdir "$work/bin"
chmod a+rx "$work"
cd "$work" || exit 1
ln -s "$KCHAOS" bin/kchaos
export PATH=$work/bin:$PATH project work image

for tool in topics configs acls metadata-quorum reassign-partitions; do
	cat >"bin/kafka-$tool.sh" <<'END'
#!/bin/sh
exec docker run --rm --network host --user "$(id -u)" -v "$work:$work:ro" -w "$work" -e LOG_DIR=/tmp \
	-e KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
	--entrypoint "/opt/kafka/bin/${0##*/}" "$image" "$@"
END
done

# Of compose/dedicated-3c3b.yaml.
cat >bin/container-of <<'END'
#!/bin/sh
if [ "$1" -gt 10 ]; then echo "$project-controller$(($1 - 10))-1"; else echo "$project-kafka$1-1"; fi
END

# restart-nodes ID... : notes each in the file "restarted". It fails if another node of the same role is not there: not
# running, or not yet in the quorum since its start.
cat >bin/restart-nodes <<'END'
#!/bin/bash
set -eu
for id; do
	for other in $((id / 10 * 10 + 1)) $((id / 10 * 10 + 2)) $((id / 10 * 10 + 3)); do
		[ "$other" != "$id" ] || continue
		read -r running since < <(docker inspect -f '{{.State.Running}} {{.State.StartedAt}}' "$(container-of "$other")")
		if [ "$running" != true ] || ! docker logs --since "$since" "$(container-of "$other")" 2>&1 | grep -qE 'transition to (Follower|Leader)'; then
			echo "node $id is to be restarted while node $other is away" >&2
			exit 1
		fi
	done
	docker restart -t 60 "$(container-of "$id")" >/dev/null
	echo "$id" >>"$work/restarted"
done
END
chmod +x bin/kafka-* bin/container-of bin/restart-nodes

# documented NAME : writes the block behind <!-- file: NAME --> to the file NAME
documented() {
	awk -v mark="<!-- file: $1 -->" '$0 == mark { at = NR + 1 } at && NR > at { if (/^```/) exit; print }' "$top/docs/guides/restarts.md" >"$1"
	[ -s "$1" ] || not_ok "docs/guides/restarts.md has no block '$1'"
}

# call NAME COMMAND... : its output into NAME.out and NAME.err; sets rc
call() {
	local name=$1
	shift
	"$@" >"$name.out" 2>"$name.err"
	# shellcheck disable=SC2034 # the caller's
	rc=$?
}

# servers_of SERVICE... : their published addresses, with commas
servers_of() {
	for service; do docker port "$project-$service-1" 9092; done | paste -sd ,
}
