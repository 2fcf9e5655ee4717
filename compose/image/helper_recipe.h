/*
 * helper_recipe.h - what the helper image is made of. kchaos includes this file, and helper.sh reads it:
 * each value is one line without escapes.
 */
#define HELPER_TAG "kchaos/helper:3"
#define HELPER_BASE "debian:12-slim"
#define HELPER_PACKAGES "iproute2 iptables nftables iputils-ping e2fsprogs tcpdump socat"
#define HELPER_INSTALL "apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends"
#define HELPER_CLEAN "rm -rf /var/lib/apt/lists/*"
