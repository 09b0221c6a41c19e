#!/usr/bin/env bash
# A chart renders a webhook configuration whose Service has a name, but whose namespace is empty.
# kube-apiserver reports the missing value at `service.name`, which is set, and a missing name at `service.namespace`.
# The message names no other field, so the author checks the wrong value. Live with it by checking both.
# Kaptan reports the field that is missing.
#
# needs: micromamba, curl, jq, openssl; free ports 24451, 24452 and 24453 on loopback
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
"$bin/etcd" --data-dir data --listen-client-urls http://127.0.0.1:24451 --advertise-client-urls http://127.0.0.1:24451 \
    --listen-peer-urls http://127.0.0.1:24452 > etcd.log 2>&1 &
running+=($!)
"$bin/kube-apiserver" --etcd-servers http://127.0.0.1:24451 --bind-address 127.0.0.1 --secure-port 24453 --cert-dir "$work" \
    --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv --service-account-issuer https://accounts.example \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key > apiserver.log 2>&1 &
running+=($!)
ask() { curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@"; }
for _ in $(seq 240); do
    [ "$(ask https://127.0.0.1:24453/readyz || true)" = ok ] && break
    sleep 0.5
done

cause() {
    ask https://127.0.0.1:24453/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations -d '{
      "apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"check"},
      "webhooks":[{"name":"check.example.org","sideEffects":"None","admissionReviewVersions":["v1"],"clientConfig":{"service":'"$1"'}}]}' |
        jq -r '.details.causes[] | "\(.field): \(.message)"'
}
no_namespace=$(cause '{"name":"check"}')
no_name=$(cause '{"namespace":"tools"}')
echo "no namespace: $no_namespace"
echo "no name:      $no_name"
# Seen with kube-apiserver 1.34.3:
#   no namespace: webhooks[0].clientConfig.service.name: Required value
#   no name:      webhooks[0].clientConfig.service.namespace: Required value
[[ $no_namespace == *.service.name:* && $no_name == *.service.namespace:* ]] || { echo "this has changed" >&2; exit 1; }
