#!/usr/bin/env bash
# In most images /var/run is an absolute link to /run, and /var/run/docker.sock is the usual target for a mounted Docker socket.
# With Debian's Docker 28.5.2, such a mount makes `docker cp` fail for every file of the container, as it does the copy methods of
# Testcontainers. It works if the link is relative, or if the mount's target is below /run.
# Kaptan makes the node image's link relative, and mounts the socket below `/run`.
#
# needs: Debian 12 or newer on amd64, the docker client, root (for mount and network namespaces of its own)
set -euo pipefail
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
        apt-get "${options[@]}" download docker.io=28.5.2+dfsg4-5 containerd=2.1.9+ds1-5
        for package in *.deb; do dpkg -x "$package" .; done
    )
    unshare --net --mount --pid --fork --mount-proc "$0" inside "$work"
    exit
fi

cd "$2"
mount -t tmpfs tmpfs /run
export DOCKER_HOST=unix:///run/docker.sock
echo '{}' >daemon.json
PATH=$PWD/usr/sbin:$PWD/usr/bin:$PATH dockerd --config-file daemon.json --data-root "$PWD/data" --storage-driver vfs \
    --bridge none --iptables=false --ip6tables=false >dockerd.log 2>&1 &
for _ in $(seq 120); do docker version >/dev/null 2>&1 && break; sleep 0.5; done
touch mounted

copy() { # LINK TARGET: copies an unrelated file out of a container whose /var/run points to LINK, and which has a mount at TARGET
    rm -rf image
    mkdir -p image/{run,var}
    ln -s "$1" image/var/run
    echo text >image/file
    local container
    container=$(docker create -v "$PWD/mounted:$2" "$(tar -C image -c . | docker import -)" none)
    docker cp -q "$container:/file" copied 2>&1 && echo copied || true
}

absolute=$(copy /run /var/run/mounted)
relative=$(copy ../run /var/run/mounted)
direct=$(copy /run /run/mounted)
echo "Docker $(docker version --format '{{.Server.Version}}')"
echo "Expected: the file is copied each time."
echo "  mount below an absolute link: $absolute"
echo "  mount below a relative link:  $relative"
echo "  mount at the link's target:   $direct"
[[ $absolute = *"Error response from daemon"* && $relative = copied && $direct = copied ]] || { echo "CHANGED: Docker does not behave as described."; exit 1; }
echo "Docker behaves as described."
