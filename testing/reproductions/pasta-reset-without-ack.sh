#!/usr/bin/env bash
# TCP refuses a connection with RST and ACK, and a client in SYN-SENT ignores a reset without ACK (RFC 9293, 3.10.7.3). Debian 12's pasta
# sends RST alone when the host's port is closed, so a client in its namespace reports a timeout instead of a refusal.
# Kaptan lets an nftables rule refuse the client's repeated SYN.
#
# needs: root, apt-get on Debian 12, python3, iproute2
set -euo pipefail
version=0.0~git20230309.7c7625d-1
[ "${1:-}" = inside ] || {
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    chmod 755 "$work"
    (cd "$work" && apt-get download -qq "passt=$version" 2>/dev/null && dpkg -x passt_*.deb .)
    unshare --net --mount "$0" inside "$work"
    exit
}

# This namespace stands for the host. pasta maps its gateway's address to its loopback.
mount -t tmpfs tmpfs /dev/net && mknod -m 666 /dev/net/tun c 10 200
ip link set lo up
ip link add lan type bridge
ip address add 192.0.2.2/24 dev lan
ip link set lan up
ip route add default via 192.0.2.1

seen=$(setpriv --reuid=65534 --regid=65534 --clear-groups "$2/usr/bin/pasta" --quiet --config-net --ipv4-only -- /usr/bin/python3 -c '
import socket, time
time.sleep(1)
segments = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP)
segments.settimeout(3)
try:
    socket.create_connection(("192.0.2.1", 81), 3)
except OSError as error:
    flags = segments.recv(100)[33]
    print(type(error).__name__, "RST=%d ACK=%d" % (flags >> 2 & 1, flags >> 4 & 1))
')

echo "A connection to a closed port through pasta $version."
echo "Expected: ConnectionRefusedError RST=1 ACK=1. Seen: $seen"
[ "$seen" = "TimeoutError RST=1 ACK=0" ]
