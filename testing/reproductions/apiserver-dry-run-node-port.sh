#!/usr/bin/env bash
# A tool tries a Service as a dry run before it creates it, as `kubectl diff` and GitOps controllers do.
# kube-apiserver refuses the dry run with an internal error, and creates the same Service without complaint.
# The Service has one port with a node port and one without, and its healthCheckNodePort is the next number.
# A dry run gives the second port the number after the first, which the health check wants, too. A create draws one by chance.
# Live with it by leaving some distance between the numbers, or by naming all of them.
# Kaptan does not allocate ports that the request names.
#
# needs: micromamba, curl, openssl; free ports 24431, 24432 and 24433 on loopback
set -euo pipefail
kubernetes=1.34.3 etcd=3.4.16

work=$(mktemp -d)
running=()
trap 'for each in "${running[@]}"; do kill "$each" 2>/dev/null || true; done; wait; rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q -p "$work/programs" -c conda-forge --override-channels \
    "kubernetes-server=$kubernetes" "etcd=$etcd" > install.log 2>&1 || { cat install.log; exit 1; }
bin=$work/programs/bin
"$bin/kube-apiserver" --version

openssl genrsa -out accounts.key 2048 2> /dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens.csv
"$bin/etcd" --data-dir data --listen-client-urls http://127.0.0.1:24431 --advertise-client-urls http://127.0.0.1:24431 \
    --listen-peer-urls http://127.0.0.1:24432 > etcd.log 2>&1 &
running+=($!)
"$bin/kube-apiserver" --etcd-servers http://127.0.0.1:24431 --bind-address 127.0.0.1 --secure-port 24433 --cert-dir "$work" \
    --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv --service-account-issuer https://accounts.example \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key > apiserver.log 2>&1 &
running+=($!)
ask() { curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@"; }
for _ in $(seq 240); do
    [ "$(ask https://127.0.0.1:24433/readyz || true)" = ok ] && break
    sleep 0.5
done

service='{"apiVersion":"v1","kind":"Service","metadata":{"name":"web"},"spec":{"type":"LoadBalancer","externalTrafficPolicy":"Local",
  "healthCheckNodePort":30091,"ports":[{"name":"a","port":80,"nodePort":30090},{"name":"b","port":81}]}}'
services=https://127.0.0.1:24433/api/v1/namespaces/default/services
tried=$(ask -o tried.json -w '%{http_code}' -d "$service" "$services?dryRun=All")
created=$(ask -o created.json -w '%{http_code}' -d "$service" "$services")
echo "dry run: $tried $(sed -n 's/.*"message": *"\([^"]*\)".*/\1/p' tried.json)"
echo "create:  $created"
# Seen with kube-apiserver 1.34.3:
#   dry run: 500 Internal error occurred: failed to allocate requested HealthCheck NodePort 30091: provided port is already allocated
#   create:  201
[ "$tried" = 500 ] && [ "$created" = 201 ] || { echo "this has changed" >&2; exit 1; }
