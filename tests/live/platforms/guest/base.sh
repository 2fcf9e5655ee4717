#!/bin/bash
# base.sh CACHE : makes a guest of Debian 13 from apt's mirror, unless CACHE has it, and prints its folder. That has
# vmlinuz, initrd.img and disk.img, with systemd, Docker and the helper image, and nothing of the tests. Needs root.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
top=$(cd "$(dirname "$0")/../../../.." && pwd)
# shellcheck source=compose/image/root.sh
. "$top/compose/image/root.sh"

readonly release=trixie
readonly packages=(
	linux-image-cloud-amd64 initramfs-tools zstd systemd-sysv dbus udev kmod
	docker.io docker-cli apparmor iptables
	iproute2 iputils-ping procps socat               # to look at the faults
	libcurl4t64 libjansson4 libyaml-0-2 libpcap0.8t64 # for kchaos
)

mirror() {
	find_sources debian >/dev/null
	apt-get indextargets --format "\$(REPO_URI)" 'Created-By: Packages' 'Label: Debian' | sed -n 1p
}

# install_packages ROOT
install_packages() {
	local proxy
	proxy=$(apt-config shell proxy Acquire::http::Proxy)
	if [ -n "$proxy" ]; then eval "$proxy" && export http_proxy=$proxy; fi
	rm -rf --one-file-system "$1.tmp"
	with_free_descriptors unshare -m mmdebstrap --mode=root --variant=apt --format=directory "--include=${packages[*]}" \
		--keyring=/usr/share/keyrings/debian-archive-keyring.gpg --dpkgopt=force-unsafe-io \
		--dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
		"$release" "$1.tmp" "deb $(mirror) $release main"
	mv "$1.tmp" "$1"
}

# load_image DATA : from the input into that folder of a Docker daemon. It is many times faster here than emulated.
# Runs in namespaces of its own.
load_image() {
	export DOCKER_HOST=unix:///run/docker.sock
	unset DOCKER_CONTEXT DOCKER_TLS_VERIFY
	mount -t tmpfs tmpfs /run
	echo '{}' >/run/daemon.json
	dockerd --config-file /run/daemon.json --data-root "$1" --storage-driver overlay2 --bridge none --iptables=false &
	trap 'kill $! && wait' EXIT
	for _ in $(seq 300); do
		if docker version >/dev/null 2>&1; then break; fi
		sleep 0.1
	done
	docker load
}

# make_disk FOLDER IMAGE
make_disk() {
	local root=$1/root data=$1/root/var/lib/docker
	[ -d "$root" ] || install_packages "$root"
	docker save "$2" | unshare -nm bash -ec "$(declare -f load_image); load_image \"\$1\"" bash "$data"
	rm -rf "$data"/{containerd,network,buildkit}
	cp -L "$root/vmlinuz" "$root/initrd.img" "$1"
	mke2fs -qF -t ext4 -d "$root" "$1/disk.tmp" 3G
	mv "$1/disk.tmp" "$1/disk.img"
	rm -rf --one-file-system "$root"
}

mkdir -p "${1:?usage: base.sh CACHE}"
cache=$(cd "$1" && pwd)
helper=$("$top/compose/image/helper.sh" --print)
key=$(echo "$release ${packages[*]} $(docker image inspect -f '{{.Id}}' "$helper")" | sha256sum | cut -c-12)
if [ ! -e "$cache/base-$key/disk.img" ]; then
	find "$cache" -mindepth 1 -maxdepth 1 -name 'base-*' ! -name "base-$key" -exec rm -rf --one-file-system {} +
	mkdir -p "$cache/base-$key"
	make_disk "$cache/base-$key" "$helper" >&2
fi
echo "$cache/base-$key"
