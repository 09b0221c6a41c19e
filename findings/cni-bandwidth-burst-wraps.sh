#!/usr/bin/env bash
# The CNI plug-in bandwidth limits a Pod's traffic with a token bucket, which has a rate and a burst.
# The kernel takes the burst as a time, in 32 bits of 64 ns. If sending it takes over 275 s, the plug-in lets that number wrap
# and reports no error, in ADD or in CHECK. containerd asks for a burst of 2^32-1 bits for every Pod with a bandwidth annotation,
# so a Pod with 16 Mbit/s gets that burst, and one with 15 Mbit/s gets a twenty-fifth of it.
#
# needs: Debian 12 or newer on amd64, iproute2, jq, root (for network namespaces of its own, nothing else is changed)
set -euo pipefail
version=1.9.1+ds1-1
if [ "${1:-}" != inside ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    (
        cd "$work"
        mkdir -p lists/partial
        mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
        echo "deb [check-valid-until=no signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror forky main" >sources.list
        options=(-qq -o "Dir::Etc::sourcelist=$work/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$work/lists"
            -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root)
        apt-get "${options[@]}" update
        apt-get "${options[@]}" download "containernetworking-plugins=$version"
        dpkg -x ./*.deb .
    )
    unshare --net --mount "$0" inside "$work"
    exit
fi

plugins=$2/usr/lib/cni
mount -t tmpfs tmpfs /run
requested=4294967295 # bits

burst() { # MBIT: limits a new container to that rate, and prints the burst in bytes that the kernel reports
    local name=pod$1 config
    ip netns add "$name"
    ip link add "$name" type veth peer name eth0 netns "$name"
    config=$(jq -n --arg name "$name" --argjson rate "${1}000000" --argjson burst $requested '{
        cniVersion: "1.0.0", name: "example", type: "bandwidth", ingressRate: $rate, ingressBurst: $burst,
        prevResult: {cniVersion: "1.0.0", interfaces: [{name: $name}, {name: "eth0", sandbox: "/run/netns/\($name)"}],
                     ips: [{interface: 1, address: "10.99.0.2/24"}]}}')
    for command in ADD CHECK; do
        CNI_COMMAND=$command CNI_CONTAINERID=$name CNI_NETNS=/run/netns/$name CNI_IFNAME=eth0 CNI_PATH=$plugins \
            "$plugins/bandwidth" <<<"$config" >/dev/null || { echo "CHANGED: $command fails." >&2; return 1; }
    done
    tc -json qdisc show dev "$name" | jq '.[] | select(.kind == "tbf") | .options.burst'
}

echo "bandwidth of containernetworking-plugins $version"
echo "Expected: a burst of $((requested / 8)) bytes, the largest one that the kernel can hold, or an error."
fast=$(burst 16)
slow=$(burst 15)
echo "16 Mbit/s: $fast bytes"
echo "15 Mbit/s: $slow bytes"
# Seen: 536870908 and 21474834 bytes.
[ $((fast / 1000000)) = 536 ] && [ $((slow / 1000000)) = 21 ] || { echo "CHANGED: other bursts."; exit 1; }
echo "bandwidth behaves as described."
