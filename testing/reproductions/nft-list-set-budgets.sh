#!/usr/bin/env bash
# nftables can count traffic for each address of a set, and so give each client a quota or a rate in bytes.
# The manual calls "nft list ruleset" the equivalent of iptables-save: "nft -f" takes what it prints.
# In nft 1.0.6 it does not once such a set has an element: the whole file is refused.
# Live with it by giving rates a burst, and by listing quotas with --terse, which leaves out the elements.
# Kaptan regenerates its rules instead of restoring them.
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

restore() { # BUDGET [OPTION]: makes a set of one client with this budget, lists it, and loads what was listed
    nft flush ruleset
    nft -f - << RULES
table ip example {
  set clients {
    type ipv4_addr
    $1
    elements = { 10.0.0.1 }
  }
}
RULES
    nft "${@:2}" list ruleset > "$work/saved"
    nft flush ruleset
    if answer=$(nft -f "$work/saved" 2>&1); then answer=taken; fi
    answer=${answer%%$'\n'*}
    answer=${answer##*Error: }
    printf '  %-48s %s\n' "$1 ${2:-}" "$answer"
}

nft --version
echo "Expected: all are taken. \"By design, list ruleset command output may be used as input to nft -f\" (nft(8))."
restore "counter"
same=$answer
restore "limit rate over 5 mbytes/second burst 1 mbytes"
same+=", $answer"
restore "limit rate over 5 mbytes/second"
same+=", $answer"
restore "quota over 5 mbytes"
same+=", $answer"
restore "quota over 5 mbytes" --terse
same+=", $answer"
[ "$same" = "taken, taken, limit burst must be > 0, syntax error, unexpected quota, expecting comma or '}', taken" ] ||
    { echo "CHANGED: nft answers differently."; exit 1; }
echo "nft behaves as described."
