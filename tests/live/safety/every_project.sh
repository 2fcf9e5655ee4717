#!/bin/bash
# Each project of the tests, with its own mounts made writable and written into, keeps its files and its secrets:
# after a run, and after Ctrl-C. PROJECTS names some, with commas.
# Covers: src/runner/cluster/own_data src/runner/cluster/user_mounts src/base/secret
# shellcheck disable=SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/safety/untouched_lib.sh
. "$here/untouched_lib.sh"
# shellcheck source=tests/live/application/stores_lib.sh
. "$here/../application/stores_lib.sh"
"$applications/image.sh" && LIBRARIES=$("$applications/libraries.sh" "$top/build/libraries" python node java stores) || exit 3
export LIBRARIES
readonly api=(--url http://api:8080/ --body '{"id": "{id}", "account": 1}') records=(--topic orders --body '{id}')
readonly services=(--compose kafka.yaml --compose services.yaml)
kafka=kchaos/kafka:$(cat "$top/compose/image/VERSION")

# copy NAME [VARIABLE=VALUE...] : that application into the current folder, with a broker
copy() { cp -R "$applications/$1/." "$applications/stores/kafka.yaml" . && printf '%s\n' "${@:2}" >.env; }

# prepare PROJECT : fills the current folder, and sets `options`
prepare() {
	options=("${api[@]}") written_by_program=
	[ "$1" != kafka-go ] || written_by_program=stored
	case $1 in
	bank) copy bank 'RELAY=relay careful' 'FIRST=billing once' SECOND=projection && "$applications/databases.sh" postgres ;;
	deployment) copy deployment && options=("${services[@]}" "${records[@]}") ;;
	desktop) copy desktop && options=(--compose services.yaml "${records[@]}") ;;
	documents)
		copy documents STORE=redis:1 'WORKER=retry redis' PORT=6379 SERVER=redis-server && cp "$applications/stores/api.py" . &&
			"$applications/databases.sh" redis:1 && "$applications/libraries.sh" "$LIBRARIES" documents && options+=("${services[@]}")
		;;
	readers) copy readers OTHER=early && "$applications/databases.sh" postgres mariadb redis:1 && options+=("${services[@]}") ;;
	stores) prepare_stores stores 'worker.py billing retry invoices' 'worker.py shipping retry отправки' &&
		cp -R "$work/stores-project/." . && options=("${services[@]}" "${records[@]}") ;;
	steps) copy steps && options=(--compose kafka.yaml --compose cold.yaml "${records[@]}") ;;
	shapes) copy shapes && options=(--compose confluent.yaml --image "$kafka") ;;
	designs)
		copy designs API=outbox BILLING=bill-once && "$applications/databases.sh" postgres &&
			"$applications/compile.sh" "$applications/designs" "$PWD" spring && options=(--url http://api:8080/orders --body '{"id": "{id}"}')
		;;
	planted) "$applications/planted/prepare.sh" twins "$PWD" && rm kchaos-check.yaml && options=(--url http://shop:8080/ --body '{id}') ;;
	cures) "$applications/cures/prepare.sh" cured "$PWD" kafka-python kafkajs && options=() ;;
	fastapi | kafkajs | spring | streams | kafka-go)
		"$applications/frameworks/prepare.sh" "$1" correct "$PWD" && mapfile -t options <options
		;;
	zookeeper-shop)
		cp -R "$applications/$1/." . && cp "$top/compose/shop/Shop.base64" api/ &&
			printf '%s\n' SHOP_BROKER=kafka:9092 "SHOP_BASE=$kafka" >.env &&
			options=(--image "$kafka" --url http://api:8080/orders --body 'order {id}')
		;;
	connect)
		cp -R "$top/compose/connect/." . && echo POSTGRES_IMAGE=kchaos/test-postgres:1 >.env && "$applications/databases.sh" postgres &&
			mvn -q -B package && options=(--url http://api:8080/orders --body '{id}')
		;;
	esac
}

await_first_phase() {
	until grep -qs '"event":"phase"' "$work/$name/events.jsonl"; do
		kill -0 "$pid" 2>/dev/null || return
		sleep 0.1
	done
}

# Each service writes into each of its mounts, and logs the secrets.
write_into_mounts() {
	local container
	for container in $(docker ps -q --filter "label=com.docker.compose.project=$project"); do
		# shellcheck disable=SC2016 # for that shell
		docker inspect -f '{{range .Mounts}}{{println .Destination}}{{end}}' "$container" | docker exec -i -u 0 "$container" sh -c '
			echo "$0" >/proc/1/fd/1
			while read -r place; do
				[ ! -d "$place" ] || place=$place/written
				echo >>"$place" && echo "$place"
			done' "${secrets[*]}"
	done 2>/dev/null
}

readonly all=bank,deployment,desktop,documents,readers,stores,steps,shapes,designs,planted,cures,fastapi,kafkajs,spring,streams,kafka-go,zookeeper-shop,connect
IFS=, read -ra projects <<<"${PROJECTS:-$all}"
for each in "${projects[@]}"; do
	mkdir "$work/$each-folder" && cd "$work/$each-folder" && prepare "$each" >/dev/null || exit 3
	sed -i -E 's#(["[ ]\.[^":]*:/[^":]*):ro#\1:rw#g' ./*.yaml
	secrets=(MADEUP2setup) && options+=(--setup 'ADMIN_TOKEN=MADEUP2setup true')
	# Without requests there is no header.
	[[ $each == @(cures|shapes) ]] || { secrets+=(MADEUP1bearer) && options+=(--header 'Authorization: Bearer MADEUP1bearer'); }

	start "$each" --rehearse
	await_first_phase && write_into_mounts >/dev/null
	ends_with 0 1 4

	rm -f kchaos-check.yaml
	start "$each-interrupted"
	await_first_phase && echo "# $each wrote: $(write_into_mounts | sort -u | xargs)"
	kill -INT "$pid"
	ends_with 130
done
