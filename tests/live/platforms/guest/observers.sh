# observers.sh - looks at a node without kchaos. Sourced by faults.sh. Each see_* puts whole numbers into `seen`, and
# leaves out what it cannot measure.
# shellcheck shell=bash disable=SC2034,SC2154 # it shares variables with faults.sh
declare -A seen

# locate NODE : sets pid, address, data and cgroup for the observers
locate() {
	local id is_oom
	read -r id pid is_oom data address < <(docker inspect "$project-$1-1" -f \
		'{{.Id}} {{.State.Pid}} {{.State.OOMKilled}} {{(index .Mounts 0).Source}} {{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}')
	seen[running]=$((pid > 0))
	seen[oom_killed]=0
	# Docker sometimes misses what the kernel has logged.
	if [ "$is_oom" != false ] || grep -q "oom-kill:.*oom_memcg=[^,]*$id" <(dmesg); then seen[oom_killed]=1; fi
	cgroup=/sys/fs/cgroup$(sed -n 's/^0:://p' "/proc/$pid/cgroup" 2>/dev/null)
}

now_ms() { echo $((${EPOCHREALTIME/./} / 1000)); }

# within SECONDS COMMAND... : repeats it until it succeeds
within() {
	local end_ms=$(($(now_ms) + $1 * 1000))
	until "${@:2}"; do
		[ "$(now_ms)" -lt "$end_ms" ] || return 1
		sleep 0.2
	done
}

# note : takes lines "NAME NUMBER"
note() {
	local name number
	while read -r name number; do seen[$name]=$number; done
}

# ---- network: from the guest itself, which is where clients are, or from the other node ----

in_network() { nsenter -t "$pid" -n "$@"; }

see_rules() {
	seen[rules]=$({ in_network iptables-save && in_network tc qdisc show; } | grep -c -e KCHAOS -e '^qdisc \(netem\|tbf\|htb\|ingress\)')
}

checksum_errors() { nstat -asz IcmpInCsumErrors | awk '$1 == "IcmpInCsumErrors" { print $2 }'; }

# pings PREFIX [COMMAND...] : 50, on one processor, because two can reorder packets themselves. ping may not wait for
# the last replies, so only gaps count as lost.
pings() {
	note < <("${@:2}" taskset -c 0 timeout 30 ping -n -c 50 -i 0.02 -W 2 -s 1000 "$address" 2>/dev/null | awk -v prefix="$1" '
		/bytes from/ && match($0, /icmp_seq=[0-9]+/) {
			n = substr($0, RSTART + 9) + 0
			if (n in has) { duplicated++; next }
			has[n]; replies++
			if (n < last) reordered++; else last = n
			ms = substr($0, index($0, "time=") + 5) + 0
			if (replies == 1 || ms < fastest) fastest = ms
			if (ms > slowest) slowest = ms
		}
		function say(name, number) { printf "%s%s %d\n", prefix, name, number }
		END {
			say("lost", replies ? last - replies : 50); say("duplicated", duplicated); say("reordered", reordered)
			if (replies) { say("fastest_ms", fastest); say("slowest_ms", slowest) }
		}')
}

see_pings() {
	local before
	before=$(checksum_errors)
	pings ''
	seen[bad_checksums]=$(($(checksum_errors) - before))
}

see_peer_pings() {
	pings ''
	pings peer_ nsenter -t "$(docker inspect -f '{{.State.Pid}}' "$project-kafka2-1")" -n
}

connect() { { exec {connection}<>"/dev/tcp/$address/$1"; } 2>/dev/null; }

# serve PORT COMMAND : runs it for one connection to the node, and opens that as $connection
serve() {
	timeout 120 nsenter -t "$pid" -n socat "TCP4-LISTEN:$1,reuseaddr" "SYSTEM:$2" >/dev/null 2>&1 &
	within 20 connect "$1"
}

# The last `cat` waits for the client to close: soon after its command ends, socat drops what it has not sent yet.
see_bandwidth() {
	local kib=192 start_ms
	serve 7000 "echo; head -c ${kib}K >/dev/null; echo; head -c ${kib}K /dev/zero; cat" && read -rt 20 -u "$connection" || return
	start_ms=$(now_ms)
	head -c "${kib}K" /dev/zero >&"$connection" && read -rt 60 -u "$connection" || return
	seen[in_kib_s]=$((kib * 1000 / ($(now_ms) - start_ms + 1)))
	start_ms=$(now_ms)
	[ "$(timeout 60 head -c "${kib}K" <&"$connection" | wc -c)" = $((kib * 1024)) ] || return
	seen[out_kib_s]=$((kib * 1000 / ($(now_ms) - start_ms + 1)))
	exec {connection}>&-
}

# A request to the port of clients. The next call looks at its connection again if it got no response.
unanswered=
see_response() {
	if [ -n "$unanswered" ]; then
		read -rt 3 -u "$unanswered" 2>/dev/null
		seen[reset]=$(($? == 1))
		exec {unanswered}>&-
		unanswered=
	fi
	: >"$work/request"
	serve 9092 "head -n 1 | tee $work/request; cat" || return
	echo request >&"$connection"
	within 10 test -s "$work/request"
	seen[arrived]=$(($? == 0))
	if read -rt 3 -u "$connection"; then
		seen[answered]=1
		exec {connection}>&-
	else
		seen[answered]=0
		unanswered=$connection
	fi
}

# ---- resources and disks: the files of the node's cgroup, and what a process in it can do. 0 stands for no limit ----

in_cgroup() { (echo "$BASHPID" >"$cgroup/cgroup.procs" && exec "$@"); }

used_us() { sed -n 's/^usage_usec //p' "$cgroup/cpu.stat"; }

see_cpu() {
	local quota before_us start_ms
	read -r quota _ <"$cgroup/cpu.max" || return
	seen[quota_us]=${quota/max/0}
	start_ms=$(now_ms)
	before_us=$(used_us)
	in_cgroup timeout 2 sh -c 'while :; do :; done'
	seen[busy_percent]=$((($(used_us) - before_us) / 10 / ($(now_ms) - start_ms)))
}

see_memory() {
	local limit swap
	[ "$pid" != 0 ] && read -r limit <"$cgroup/memory.max" && read -r swap <"$cgroup/memory.swap.max" || return
	seen[limit_mib]=$((${limit/max/0} >> 20))
	seen[may_swap]=1
	[ "$swap" != 0 ] || seen[may_swap]=0
}

records() { stat -c %s "$data/written"; }
has_more_records() { [ "$(records)" -gt "$1" ]; }

see_writing() {
	within 4 has_more_records "$(records)"
	seen[writing]=$(($? == 0))
}

see_freezer() {
	note <"$cgroup/cgroup.events"
	see_writing
}

see_throttle() {
	local limit start_ms
	limit=$(sed -n 's/.* wbps=\([0-9]*\).*/\1/p' "$cgroup/io.max") || return
	seen[wbps]=${limit:-0}
	start_ms=$(now_ms)
	in_cgroup dd if=/dev/zero of="$data/probe" bs=1M count=1 conv=fsync status=none || return
	seen[mib_takes_ms]=$(($(now_ms) - start_ms))
	rm "$data/probe"
}

see_disk() {
	see_writing
	seen[free_kib]=$(df -k --output=avail "$data" | awk 'END { print $1 }')
	seen[read_only]=$(findmnt -no FS-OPTIONS "$data" | grep -cw ro)
	locate "$node" # it may have ended meanwhile
}

# One more or less if the node runs, or was killed between its two writes.
see_log() {
	local written size
	see_writing
	{ read -r written && read -r size; } < <(stat -c %s "$data/written" "$data/orders-0/0.log") || return
	seen[lost_records]=$((written - size / 4096))
}
