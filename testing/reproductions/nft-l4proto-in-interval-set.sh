#!/usr/bin/env bash
# "meta l4proto" is how an IPv6 rule reads a packet's transport protocol, so it should work wherever "ip protocol" does for IPv4.
# In a key of a concatenated interval set, nft 1.0.6 compiles a byte swap of two bytes for this field of one byte.
# Linux 7.3 refuses that rule with "Operation not supported". The same key works in a set without intervals.
# "ct protocol" has no such swap.
# Kaptan uses `ct protocol` there.
#
# needs: Debian 12 on amd64, root (for a network namespace of its own, nothing else is changed)
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get -qq -o APT::Sandbox::User=root download nftables=1.0.6-2+deb12u2 libnftables1=1.0.6-2+deb12u2 \
    libnftnl11=1.2.4-2 libmnl0=1.0.4-3 libjansson4=2.14-2 libedit2=3.1-20221030-2 libxtables12=1.8.9-2
for package in *.deb; do dpkg -x "$package" .; done
libraries=$(dirname "$(find "$work" -name libnftables.so.1)")
nft() { LD_LIBRARY_PATH=$libraries unshare --net usr/sbin/nft "$@"; }

try() { # FIELD FLAGS SWAPS
    local output result=accepted swaps
    output=$(nft --debug=netlink "table ip6 example {
        set allowed { type ipv6_addr . inet_proto; $2 }
        chain filter { ip6 saddr . $1 @allowed accept; }
    }" 2>&1) || result=$(grep -m 1 -o 'Error.*' <<<"$output")
    swaps=$(grep -c 'byteorder .*hton(reg [0-9]*, 2, 1)' <<<"$output" || true)
    echo "$1, ${2:-no flags;} byte swaps: $swaps; $result"
    [ "$swaps" = "$3" ] || { echo "CHANGED: expected $3 byte swaps."; exit 1; }
}

echo "$(nft --version) on Linux $(uname -r)"
echo "Expected: no byte swap for a field of one byte, and three accepted rules."
try "meta l4proto" "" 0
try "ct protocol" "flags interval;" 0
try "meta l4proto" "flags interval;" 1
echo "nft behaves as described."
