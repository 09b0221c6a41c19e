#!/usr/bin/env bash
# A container may ask for the mounts that the host adds to a directory later (HostToContainer), if that is on a shared mount.
# containerd's CRI plugin looks the mount up by the path as it is written if a link is in the middle of the path, although it
# follows a link at its end. /var/run is a link to /run, so /var/run/netns, which the node agents of service meshes mount, is
# judged by the root file system. Where only /run/netns is shared, as `ip netns` leaves it without systemd, the container is refused.
# Kaptan resolves the links in such a path.
#
# needs: Debian 12 on amd64, micromamba, iproute2, jq, root (for namespaces of its own, nothing else is changed)
set -euo pipefail
version=1.6.20~ds1-1+deb12u3
if [ "${1:-}" != inside ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    (
        cd "$work"
        apt-get -qq -o APT::Sandbox::User=root download "containerd=$version" 'runc=1.1.5*' 'busybox-static=1:1.35.0*'
        for package in ./*.deb; do dpkg -x "$package" .; done
        micromamba create -y -q --override-channels -c conda-forge -p "$work/grpcurl" grpcurl=1.9.3 >/dev/null
    )
    unshare --net --mount --pid --mount-proc --kill-child "$0" inside "$work"
    exit
fi

cd "$2"
PATH=$PWD/usr/bin:$PWD/usr/sbin:$PWD/grpcurl/bin:$PATH
while mountpoint -q /run/netns; do umount --lazy /run/netns; done # a hidden mount would still be listed
mount -t tmpfs tmpfs /run
ip link set lo up
ip netns add example
ln -s /run/netns /run/link

cat >config.toml <<END
version = 2
root = "/run/root"
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/idle:1"
disable_apparmor = true
restrict_oom_score_adj = true
containerd.snapshotter = "native"
cni.conf_dir = "/run/cni"
END
containerd --config config.toml >containerd.log 2>&1 &
timeout 60 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 0.1; done'

tar cf layer.tar bin/busybox
jq -n --arg layer "sha256:$(sha256sum <layer.tar | cut -d' ' -f1)" \
    '{architecture: "amd64", os: "linux", config: {Cmd: ["/bin/busybox", "sleep", "600"]}, rootfs: {type: "layers", diff_ids: [$layer]}}' >image.json
echo '[{"Config": "image.json", "RepoTags": ["localhost/idle:1"], "Layers": ["layer.tar"]}]' >manifest.json
tar c manifest.json image.json layer.tar | ctr -n k8s.io images import --snapshotter native - >/dev/null

# Only the fields of the CRI that this script uses.
cat >cri.proto <<'END'
syntax = "proto3";
package runtime.v1;
service RuntimeService {
  rpc RunPodSandbox(NewSandbox) returns (Id);
  rpc RemovePodSandbox(Id) returns (Id);
  rpc CreateContainer(NewContainer) returns (Id);
}
message Id { string id = 1; }
message Name { string name = 1; }
message Namespaces { int32 network = 1; }
message Security { Namespaces namespaces = 1; }
message Linux { string cgroup = 1; Security security = 2; }
message Sandbox { Name metadata = 1; Linux linux = 8; }
message NewSandbox { Sandbox config = 1; }
message Mount { string target = 1; string source = 2; int32 propagation = 5; }
message Container { Name metadata = 1; Name image = 2; repeated Mount mounts = 7; }
message NewContainer { string id = 1; Container config = 2; Sandbox sandbox = 3; }
END
cri() { grpcurl -plaintext -proto cri.proto -d "$2" unix:///run/containerd/containerd.sock "runtime.v1.RuntimeService/$1"; }

sandbox='{"metadata": {"name": "agent"}, "linux": {"cgroup": "/", "security": {"namespaces": {"network": 2}}}}' # on the host network
for _ in $(seq 30); do id=$(cri RunPodSandbox "{\"config\": $sandbox}" 2>error | jq -r .id) && break; sleep 1; done
[ -n "$id" ] || { cat error; exit 1; }
trap 'cri RemovePodSandbox "{\"id\": \"$id\"}" >/dev/null' EXIT

create() { # NAME PATH
    local request
    request=$(jq -n --arg id "$id" --arg name "$1" --arg source "$2" --argjson sandbox "$sandbox" \
        '{$id, $sandbox, config: {metadata: {$name}, image: {name: "localhost/idle:1"}, mounts: [{target: "/netns", $source, propagation: 1}]}}')
    if cri CreateContainer "$request" >/dev/null 2>error; then echo created; else sed -n '$s/.*: //p' error; fi
}

echo "containerd $version"
echo "Expected: the same result for three paths of one directory."
direct=$(create direct /run/netns)
last=$(create last /run/link)
middle=$(create middle /var/run/netns)
printf '%s\n' "/run/netns: $direct" "/run/link: $last" "/var/run/netns: $middle"
# Seen for the third: path "/var/run/netns" is mounted on "/" but it is not a shared or slave mount
[[ $direct == created && $last == created && $middle == *"not a shared or slave mount" ]] || { echo "CHANGED: other results."; exit 1; }
echo "containerd behaves as described."
