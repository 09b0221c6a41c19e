#!/usr/bin/env bash
# nftables can keep targets for destination NAT in a map whose types are taken from expressions ("typeof").
# "th dport" stands for the port of whatever transport protocol a packet has, so such a map should serve TCP and UDP.
# In nft 1.0.6 the first transaction takes it, and later rules that use the same map are refused.
# With "tcp dport" in its place they are taken, but silently match TCP alone.
# Live with it by keeping a map for each protocol.
# Kaptan keeps one map per protocol.
#
# needs: Debian 12 on amd64, root (for a network namespace of its own, nothing else is changed)
set -euo pipefail
if [ "${1:-}" != inside ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    (
        cd "$work"
        apt-get -qq -o APT::Sandbox::User=root download nftables=1.0.6-2+deb12u2 libnftables1=1.0.6-2+deb12u2 \
            libnftnl11=1.2.4-2 libmnl0=1.0.4-3 libjansson4=2.14-2 libedit2=3.1-20221030-2 libxtables12=1.8.9-2
        for package in *.deb; do dpkg -x "$package" .; done
    )
    unshare --net "$0" inside "$work"
    exit
fi

work=$2
LD_LIBRARY_PATH=$(dirname "$(find "$work" -name 'libnftables.so.1')")
export LD_LIBRARY_PATH
nft() { "$work/usr/sbin/nft" "$@"; }
rule="dnat ip to ip daddr . ip protocol . th dport map @targets"

try() { # PORT: makes a map whose data is an address and this port, and a rule for it in the same and in the next transaction
    nft flush ruleset
    nft -f - << RULES
table ip example {
  map targets { typeof ip daddr . ip protocol . th dport : ip daddr . $1; }
  chain first {
    $rule
  }
  chain second {
  }
}
RULES
    nft add rule ip example second "$rule" 2>&1
}

nft --version
echo "Expected: a rule that is taken is taken again, and leads packets of every protocol."
if answer=$(try "th dport"); then
    echo "CHANGED: the rule is taken by a later transaction, too."
    exit 1
fi
echo "With 'th dport' the next transaction is refused: $answer"
try "tcp dport"
matches=$(nft --debug=netlink list chain ip example second | grep -c 'cmp eq reg 1 0x00000006' || true)
echo "With 'tcp dport' it is taken, and the rule has $matches comparison of the protocol with TCP that nobody wrote."
[[ $answer = *"conflicting protocols specified: ip vs. th"* ]] && [ "$matches" = 1 ] || { echo "CHANGED: something else happens."; exit 1; }
echo "nft behaves as described."
