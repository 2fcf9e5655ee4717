# Docker passes the name of a stopped node on to a name server, and this one does not answer.
x-node: &node
  dns: [172.30.75.53]
  depends_on: [names]
services:
  kafka1: *node
  kafka2: *node
  kafka3: *node
  names:
    image: ${TOOLS_IMAGE}
    cap_add: [NET_ADMIN]
    init: true
    entrypoint: [sh, -c, "{ iptables-legacy -A INPUT -j DROP || iptables-nft -A INPUT -j DROP; } && exec sleep 3600"]
    networks: {default: {ipv4_address: 172.30.75.53}}
networks:
  default:
    ipam: {config: [{subnet: 172.30.75.0/24}]}
