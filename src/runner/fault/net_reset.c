/*
 * net_reset.c - the shell function that resets TCP connections.
 *
 * `ss -K` needs CONFIG_INET_DIAG_DESTROY, and is silent without it. The connections that it leaves are ended by
 * packets. A reset needs the exact sequence number, which only the two ends know; but each end answers a stray
 * SYN with an ACK that has it (RFC 5961). The broker's ACK is rejected by a rule, which ends its socket with the
 * unsent responses. The client's ACK then finds no socket, and the kernel answers it with a reset.
 */
#include "runner/fault/net_script.h"

/* `ends` prints "ADDRESS PORT PEER PORT". `poke` sends a SYN-ACK from the first to the second, because connection
 * tracking translates that in both directions; the kernel completes the IP header. Linux answers once in 0.5 s. */
const char net_reset_function[] =
	"sockets() {\n"
	"  ss -Hnt state established state close-wait state fin-wait-1 state last-ack \"$filter\"\n"
	"}\n"
	"ends() { sed 's/\\[::ffff://g; s/]//g; s/:/ /g' | while read -r _ _ _ a p b q _; do echo $a $p $b $q; done; }\n"
	"remaining() { sockets | ends | grep -Fx \"$open\" || :; }\n"
	"poke() (\n"
	"  IFS=.\n"
	"  set -- $1 $3 $(($2 >> 8)) $(($2 & 255)) $(($4 >> 8)) $(($4 & 255))\n"
	"  s=$((($1 + $3 + $5 + $7 + $9 + ${11} + 80) * 256 + $2 + $4 + $6 + $8 + ${10} + ${12} + 18 + 6 + 20))\n"
	"  s=$((65535 - s % 65535))\n"
	"  printf \"$(printf '\\\\%o' 69 0 0 40 0 0 0 0 64 6 0 0 \"$@\" 0 0 0 0 0 0 0 0 80 18 0 0 $((s >> 8)) $((s & 255)) 0 0)\" |\n"
	"    socat -u - \"IP4-SENDTO:$5.$6.$7.$8:255\" || :\n"
	")\n"
	"reject() {\n"
	"  echo '*filter'\n"
	"  echo \"$open\" | while read -r a p b q; do\n"
	"    echo \"-I KCHAOS-OUT -p tcp --sport $p -d $b --dport $q --tcp-flags SYN,RST NONE -j REJECT --reject-with tcp-reset\"\n"
	"  done\n"
	"  echo COMMIT\n"
	"}\n"
	"reset_connections() {\n"
	"  filter=$1\n"
	"  all=$(sockets)\n"
	"  ss -HKnt state connected \"$filter\" >/dev/null 2>&1 || :\n"
	"  [ -n \"$all\" ] || return 0\n"
	"  echo \"$all\" | while read -r _ _ unsent _; do [ \"$unsent\" = 0 ] || echo 'kchaos: reset'; done\n"
	"  open=$(echo \"$all\" | ends)\n"
	"  open=$(remaining)\n"
	"  [ -n \"$open\" ] || return 0\n"
	"  reject | $ipt-restore -w 5 --noflush || return\n"
	"  for pause in 0 0.1 0.5 0.5; do\n"
	"    sleep $pause\n"
	"    remaining | while read -r a p b q; do poke $b $q $a $p; done\n"
	"    [ -n \"$(remaining)\" ] || break\n"
	"  done\n"
	"  echo \"$open\" | while read -r a p b q; do poke $a $p $b $q; done\n"
	"  [ -z \"$(remaining)\" ]\n"
	"}\n";
