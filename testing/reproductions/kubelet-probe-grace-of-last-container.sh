#!/usr/bin/env bash
# A liveness probe may have a terminationGracePeriodSeconds of its own, so that a stuck container is killed sooner than its Pod's
# grace period allows (KEP-2238). With restartPolicy Never, the kubelet uses it only while another container of the Pod keeps
# running. For the last one it stops the whole Pod instead, with the Pod's grace period. So the usual Pod of a Job, with one
# container, waits for the long period that the field was meant to avoid.
# Kaptan does the same.
#
# needs: Debian 12 on amd64 with cgroup v1, micromamba, iproute2, jq, root (for namespaces and a cgroup of its own)
set -euo pipefail
version=1.34.3
if [ "${1:-}" != inside ]; then
    work=$(mktemp -d)
    mapfile -t cgroups < <(findmnt -nl -t cgroup,cgroup2 -o TARGET | grep ^/sys/fs/cgroup | sed "s,\$,/finding-$$,")
    trap 'rm -rf "$work"; find "${cgroups[@]}" -depth -type d -delete' EXIT
    mkdir "${cgroups[@]}"
    (
        cd "$work"
        apt-get -qq -o APT::Sandbox::User=root download 'containerd=1.6.20*' 'runc=1.1.5*' 'busybox-static=1:1.35.0*'
        for package in ./*.deb; do dpkg -x "$package" .; done
        micromamba create -y -q --override-channels -c conda-forge -p "$work/kubernetes" "kubernetes-server=$version" >/dev/null
    )
    unshare --net --mount --pid --mount-proc --kill-child "$0" inside "$work" "finding-$$"
    exit
fi

cd "$2"
PATH=$PWD/usr/bin:$PWD/usr/sbin:$PWD/kubernetes/bin:$PATH
for directory in /run /var/lib /var/log; do mount -t tmpfs tmpfs $directory; done
ip link set lo up
ip address add 192.0.2.1/32 dev lo
# The kubelet requires these values of the whole kernel, so it gets files that have them.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/${setting%=*}"
done

cat >config.toml <<END
version = 2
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

# The container ignores TERM, and from then on writes a line each second until it is killed.
mkdir manifests seconds
pod() { # NAME FURTHER_CONTAINER
    cat >"manifests/$1.yaml" <<END
apiVersion: v1
kind: Pod
metadata: {name: $1}
spec:
  hostNetwork: true
  restartPolicy: Never
  terminationGracePeriodSeconds: 30
  volumes: [{name: seconds, hostPath: {path: $PWD/seconds}}]
  containers:
  - name: stuck
    image: localhost/idle:1
    command: [/bin/busybox, sh, -c, "trap 'stopping=1' TERM; while :; do /bin/busybox sleep 1; [ ! \$stopping ] || echo >>/seconds/$1; done"]
    volumeMounts: [{name: seconds, mountPath: /seconds}]
    livenessProbe: {tcpSocket: {port: 1}, initialDelaySeconds: 3, periodSeconds: 1, failureThreshold: 1, terminationGracePeriodSeconds: 3}
  ${2:-}
END
}
pod alone
pod accompanied '- {name: other, image: "localhost/idle:1"}'

cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: $PWD/manifests
enableServer: false
authentication: {webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupRoot: /$3
evictionHard: {memory.available: 100Mi}
failSwapOn: false
featureGates: {KubeletInUserNamespace: true}
imageGCHighThresholdPercent: 100
protectKernelDefaults: true
resolvConf: ""
END
kubelet --config kubelet.yaml --node-ip 192.0.2.1 --volume-plugin-dir flex >kubelet.log 2>&1 &
timeout 120 sh -c 'until [ -e seconds/alone ] && [ -e seconds/accompanied ]; do sleep 1; done' || { tail kubelet.log; exit 1; }
sleep 40

accompanied=$(wc -l <seconds/accompanied)
alone=$(wc -l <seconds/alone)
echo "kubelet $version"
echo "Expected: both containers are killed 3 seconds after TERM, as their probes say."
printf '%s\n' "beside another container: $accompanied s" "as the only container: $alone s"
# Seen: 4 s and 29 s
[[ $accompanied -le 6 && $alone -ge 20 ]] || { echo "CHANGED: other results."; exit 1; }
echo "The kubelet behaves as described."
