#!/usr/bin/env bash
# A pipeline runs `helm upgrade --values FILE`. When a setting is deleted from the file, the release returns to the chart's default,
# unless it was the file's last one: Helm then keeps all values of the previous release, although a file was given, and says nothing.
# `helm template` with the same arguments shows the default. Live with it by always passing --reset-values.
# In Kaptan, a rehearsal of Flux, or with `--old-values`, passes `--reset-values`.
#
# needs: micromamba, curl, openssl; free ports 24441, 24442 and 24443 on loopback
set -euo pipefail
kubernetes=1.34.3 etcd=3.4.16 helm=4.2.0

work=$(mktemp -d)
running=()
trap 'for each in "${running[@]}"; do kill "$each" 2>/dev/null || true; done; wait; rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q -p "$work/programs" -c conda-forge --override-channels \
    "kubernetes-server=$kubernetes" "etcd=$etcd" "kubernetes-helm=$helm" > install.log 2>&1 || { cat install.log; exit 1; }
bin=$work/programs/bin
"$bin/helm" version --short

openssl genrsa -out accounts.key 2048 2> /dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens.csv
"$bin/etcd" --data-dir data --listen-client-urls http://127.0.0.1:24441 --advertise-client-urls http://127.0.0.1:24441 \
    --listen-peer-urls http://127.0.0.1:24442 > etcd.log 2>&1 &
running+=($!)
"$bin/kube-apiserver" --etcd-servers http://127.0.0.1:24441 --bind-address 127.0.0.1 --secure-port 24443 --cert-dir "$work" \
    --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv --service-account-issuer https://accounts.example \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key > apiserver.log 2>&1 &
running+=($!)
ask() { curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@"; }
for _ in $(seq 240); do
    [ "$(ask https://127.0.0.1:24443/readyz || true)" = ok ] && break
    sleep 0.5
done

export HELM_KUBEAPISERVER=https://127.0.0.1:24443 HELM_KUBETOKEN=$token HELM_KUBEINSECURE_SKIP_TLS_VERIFY=true KUBECONFIG=$work/none HOME=$work
mkdir -p chart/templates
echo '{apiVersion: v2, name: lamp, version: 1.0.0}' > chart/Chart.yaml
echo 'color: white' > chart/values.yaml
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: lamp\ndata:\n  color: {{ .Values.color }}\n' > chart/templates/lamp.yaml
upgrade() { # the content of the values file; prints the color
    echo "$1" > values.yaml
    "$bin/helm" upgrade --install lamp chart --values values.yaml > /dev/null
    "$bin/helm" get manifest lamp | sed -n 's/^  color: //p'
}

upgrade 'color: red' > /dev/null
other=$(upgrade 'size: large')
upgrade 'color: red' > /dev/null
empty=$(upgrade '# nothing is set')
rendered=$("$bin/helm" template lamp chart --values values.yaml | sed -n 's/^  color: //p')
printf '%s\n' "The file sets something else: $other" "The file sets nothing: $empty" "helm template with that file: $rendered"
# Seen with Helm 4.2.0: white, red, white
[[ $other == white && $empty == red && $rendered == white ]] || { echo "this has changed" >&2; exit 1; }
