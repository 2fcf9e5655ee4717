#!/bin/bash
# Each fault that depends on the kernel takes effect and is reverted in a virtual machine with Debian 13's kernel, systemd
# and cgroup v2. FAULTS chooses: network, resources, disks, or names of actions, with commas. The checks are in guest/.
# Covers: src/runner/fault/net src/runner/fault/packets src/runner/fault/limits src/runner/fault/slow_disk src/runner/fault/fill_disk src/runner/fault/read_only
# Covers: src/runner/fault/power_cut src/runner/cluster/helper_container src/runner/cluster/docker_faults
set -uo pipefail
PATH=$PATH:/usr/sbin:/sbin
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly limit_s=1800

[ "$(id -u)" = 0 ] || skip_all "it needs root"
[ "$(uname -m)" = x86_64 ] || skip_all "its guest is for x86-64"
grep -qsx ID=debian /etc/os-release || skip_all "its guest is built on Debian"
"$top/compose/host/packages.sh" guest || exit 3

# The second disk: this kchaos and the scripts, in their places.
make_test_disk() {
	local to=$work/test
	mkdir -p "$to/tests/live/platforms" "$to/build/release" &&
		cp "$KCHAOS" "$to/build/release/kchaos" &&
		cp "$top/tests/live/lib.sh" "$to/tests/live" &&
		cp -R "$here/guest" "$to/tests/live/platforms" &&
		printf 'FAULTS=%q\n' "${FAULTS:-}" >"$to/settings" &&
		mke2fs -qF -t ext4 -O ^has_journal -d "$to" "$work/test.img" 256M >/dev/null
}

# boot BASE : prints what the guest writes to its second serial port. It is emulated, has no network device, and
# leaves the base as it is.
boot() {
	local options=(
		root=/dev/vda rw console=ttyS0 quiet fastboot mitigations=off panic=-1 systemd.mask=apparmor.service
		'systemd.run="mount -r /dev/vdb /mnt"' # the initrd would take the "ro" of "-o ro" for its own option
		systemd.run=/mnt/tests/live/platforms/guest/start.sh
		systemd.run_success_action=poweroff-immediate systemd.run_failure_action=poweroff-immediate
	)
	timeout --foreground "$limit_s" qemu-system-x86_64 -accel tcg,thread=multi -cpu Nehalem -smp 2 -m 3072 \
		-nodefaults -nic none -display none -no-reboot -device virtio-rng-pci \
		-serial "file:$work/console.out" -serial file:/dev/stdout \
		-drive "file=$1/disk.img,format=raw,if=virtio,snapshot=on" \
		-drive "file=$work/test.img,format=raw,if=virtio,readonly=on" \
		-kernel "$1/vmlinuz" -initrd "$1/initrd.img" -append "${options[*]}" </dev/null
}

has_finished() {
	grep -qx '# the guest has finished' "$work/guest.out" && return
	tail -n 40 "$work/console.out" | sed 's/^/# /'
	return 1
}

if ! base=$("$here/guest/base.sh" "$top/build/guest" 2>"$work/base.err"); then
	tail -n 30 "$work/base.err" | sed 's/^/# /'
	not_ok "the guest is built"
	exit
fi
make_test_disk || exit 3
boot "$base" | tee "$work/guest.out"
if grep -q '^not ok' "$work/guest.out"; then failed=1; fi
check "the guest runs its checks to the end" has_finished
