#!/usr/bin/env bash
# `podman logs --follow` of Podman 5.8.2 leaves out lines if the container has exited and the reader is slower than the log file.
# It exits with 0, and the lines are missing from the middle of the output as well as from its end. Without --follow, all are there.
# Seen: 20000 lines without --follow, and 12286 with it. The log endpoints of its API behave alike.
# Live with it by reading the file in .HostConfig.LogConfig.Path, which has the CRI's format.
# Kaptan reads the log file.
#
# needs: root, micromamba, busybox-static
set -euo pipefail
version=5.8.2

work=$(mktemp -d /var/tmp/podman.XXXXXX)
podman() { "$work/env/bin/podman" --root "$work/data" --runroot "$work/run" --tmpdir "$work/tmp" --storage-driver vfs "$@"; }
trap 'podman rm -af >/dev/null; rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/env" -c conda-forge --override-channels "podman=$version" >/dev/null
cat >"$work/containers.conf" <<CONF
containers.default_ulimits = ["nofile=1024", "nproc=1024"]
engine.cgroup_manager = "cgroupfs"
engine.conmon_path = ["$work/env/bin/conmon"]
engine.events_logger = "file"
engine.runtime = "runc"
engine.runtimes.runc = ["$work/env/bin/runc"]
network.network_config_dir = "$work/networks"
CONF
export CONTAINERS_CONF=$work/containers.conf PODMAN_IGNORE_CGROUPSV1_WARNING=1
install -D "$(command -v busybox)" "$work/rootfs/seq"

podman run --name counter --network none --log-driver k8s-file --rootfs "$work/rootfs" /seq 20000 >/dev/null
slowly() { sleep 3; wc -l; }
plain=$(podman logs counter | slowly)
followed=$(podman logs --follow counter | slowly)
echo "podman $version: $plain lines without --follow, $followed with it"
[ "$plain" -eq 20000 ] && [ "$followed" -lt 20000 ]
