# dind_lib.sh - docker-in-docker as GitLab has it: a daemon with a network, processes and /run of its own, and a job in
# another network that reaches it as tcp://docker:2376 with TLS. Both see the same files. After lib.sh.
# shellcheck shell=bash disable=SC2154,SC2016
PATH=$PATH:/usr/sbin:/sbin
dind=kchaos-dind-$$

# in_job COMMAND... : with none of the machine's variables
in_job() {
	nsenter --net="/run/netns/$dind-job" unshare --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$work/dind/hosts" \
		env -i PATH="$PATH" HOME="$work" DOCKER_CERT_PATH="$work/dind" "$@"
}

# at_dind COMMAND...
at_dind() { in_job DOCKER_HOST=tcp://docker:2376 DOCKER_TLS_VERIFY=1 "$@"; }

make_dind_network() {
	local space host=1
	ip netns add "$dind-job" && ip -n "$dind" link add eth0 type veth peer name eth0 netns "$dind-job" || return
	for space in "$dind" "$dind-job"; do
		ip -n "$space" addr add "192.0.2.$((host++))/24" dev eth0
		ip -n "$space" link set eth0 up
		ip -n "$space" link set lo up
	done
	printf '127.0.0.1 localhost\n192.0.2.1 docker\n' >"$work/dind/hosts"
}

# No name server can be reached, and a closed port says so at once.
start_dind() {
	local dir=$work/dind
	if [ "$(id -u)" != 0 ] || ! hash dockerd ip nsenter openssl || ! ip netns add "$dind"; then
		skip_all "a daemon of its own needs root, dockerd, ip, nsenter and openssl"
	fi
	mkdir "$dir" && make_dind_network || return
	openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=docker -addext subjectAltName=DNS:docker,IP:127.0.0.1 \
		-keyout "$dir/key.pem" -out "$dir/cert.pem" 2>/dev/null && cp "$dir/cert.pem" "$dir/ca.pem" || return
	echo '{"dns": ["127.0.0.1"], "exec-opts": ["native.cgroupdriver=cgroupfs"]}' >"$dir/daemon.json"
	nsenter --net="/run/netns/$dind" unshare --mount-proc --pid --kill-child sh -c 'mount -t tmpfs run /run && { "$@" & wait; }' sh \
		dockerd --config-file "$dir/daemon.json" --data-root "$dir/data" --cgroup-parent "/$dind" \
		-H unix:///var/run/docker.sock -H tcp://0.0.0.0:2376 \
		--tlsverify --tlscacert "$dir/ca.pem" --tlscert "$dir/cert.pem" --tlskey "$dir/key.pem" >"$work/dind.err" 2>&1 </dev/null &
	dind_pid=$!
	for _ in $(seq 150); do
		at_dind docker version >/dev/null 2>&1 && return
		sleep 0.2
	done
	tail -n 5 "$work/dind.err" | sed 's/^/# /'
	return 1
}

# All processes of a namespace end with its first one.
stop_dind() {
	if [ -n "${dind_pid:-}" ]; then
		pgrep -P "$dind_pid" | xargs -r kill -KILL
		wait "$dind_pid"
	fi
	ip netns del "$dind"
	ip netns del "$dind-job"
	find /sys/fs/cgroup -depth -type d \( -name "$dind" -o -path "*/$dind/*" \) -exec rmdir {} +
} 2>/dev/null
