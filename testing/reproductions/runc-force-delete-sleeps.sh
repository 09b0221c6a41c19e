#!/usr/bin/env bash
# runc's help describes delete --force as what deletes a container that is still running. It also sleeps for 100 ms on a container
# that has stopped long ago, which a plain delete does not. Whoever always passes the flag pays that for each container.
# Kaptan kills its trial container itself, and deletes it without the flag.
#
# needs: root, micromamba
set -euo pipefail
version=1.4.1

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q --override-channels -c conda-forge -p "$work/runc" runc=$version >/dev/null
runc() { "$work/runc/bin/runc" --root "$work/state" "$@"; }

mkdir rootfs
cat >config.json <<'JSON'
{"ociVersion": "1.0.2", "root": {"path": "rootfs"}, "process": {"cwd": "/", "args": ["/proc/self/exe"]},
 "mounts": [{"destination": "/proc", "type": "proc", "source": "proc"}, {"destination": "/dev", "type": "tmpfs", "source": "tmpfs"}],
 "linux": {"namespaces": [{"type": "pid"}, {"type": "mount"}]}}
JSON

fastest() { # OPTION...: prints the milliseconds of the fastest of ten deletions
    for _ in $(seq 10); do
        runc create "stopped-$$" </dev/null >create.log 2>&1
        runc kill "stopped-$$" KILL
        until runc state "stopped-$$" | grep -q '"status": "stopped"'; do sleep 0.05; done
        begin=$(date +%s%3N)
        runc delete "$@" "stopped-$$"
        echo $(($(date +%s%3N) - begin))
    done | sort -n | head -1
}
plain=$(fastest)
forced=$(fastest --force)

echo "runc $version deletes a stopped container in $plain ms, and with --force in $forced ms."
echo "Expected: about the same time. Seen: under 50 ms, and over 100 ms."
[ "$plain" -lt 50 ] && [ "$forced" -ge 100 ]
