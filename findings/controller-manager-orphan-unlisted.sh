#!/usr/bin/env bash
# `kubectl delete --cascade=orphan` promises to keep an object's dependents. If the controller manager starts while their conversion
# webhook is down, the garbage collector cannot list them, and proceeds after 30 seconds. It then deletes the owner without orphaning
# them, and deletes them when the webhook is back. kubectl reports success.
#
# needs: micromamba, openssl; free ports 24451, 24452 and 24453 on loopback; about a minute
set -euo pipefail
kubernetes=1.34.3 etcd=3.4.16

work=$(mktemp -d)
running=()
trap 'for each in "${running[@]}"; do kill -9 "$each" 2>/dev/null || true; done; wait 2>/dev/null; rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q -p "$work/programs" -c conda-forge --override-channels \
    "kubernetes-server=$kubernetes" "kubernetes-client=$kubernetes" "etcd=$etcd" > install.log 2>&1 || { cat install.log; exit 1; }
export PATH=$work/programs/bin:$PATH KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache
kube-controller-manager --version

await() { for _ in $(seq 120); do "$@" > /dev/null 2>&1 && return; sleep 1; done; echo "this has changed: timed out waiting for $*" >&2; exit 1; }

openssl genrsa -out accounts.key 2048 2> /dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens.csv
etcd --data-dir data --listen-client-urls http://127.0.0.1:24451 --advertise-client-urls http://127.0.0.1:24451 \
    --listen-peer-urls http://127.0.0.1:24452 > etcd.log 2>&1 &
running+=($!)
kube-apiserver --etcd-servers http://127.0.0.1:24451 --bind-address 127.0.0.1 --secure-port 24453 --cert-dir "$work" \
    --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv --service-account-issuer https://accounts.example \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key > apiserver.log 2>&1 &
running+=($!)
cat > kubeconfig <<CONFIG
{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
 clusters: [{name: c, cluster: {server: "https://127.0.0.1:24453", insecure-skip-tls-verify: true}}], users: [{name: u, user: {token: "$token"}}]}
CONFIG
await kubectl get --raw /readyz

version() { echo "{name: $1, served: true, storage: $2, schema: {openAPIV3Schema: {type: object}}}"; }
convert_with() {
    kubectl apply -f - > /dev/null <<CRD
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget},
  versions: [$(version v1 true), $(version v2 false)], conversion: $1}
CRD
}
widgets() { kubectl get widgets.v1.example.com -o 'jsonpath={.items[*].metadata.name}'; }
no_widgets() { local names; names=$(widgets) && [ -z "$names" ]; }

convert_with '{strategy: None}'
await widgets
uid=$(kubectl create configmap owner -o 'jsonpath={.metadata.uid}')
kubectl create -f - <<WIDGET
apiVersion: example.com/v1
kind: Widget
metadata: {name: kept, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "$uid"}]}
WIDGET
convert_with '{strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: "https://127.0.0.1:1/"}}}'
sleep 2

kube-controller-manager --kubeconfig kubeconfig --controllers garbage-collector-controller --leader-elect=false --secure-port 0 \
    > manager.log 2>&1 &
running+=($!)
kubectl delete configmap owner --cascade=orphan --timeout 2m
echo "after the orphan deletion: $(widgets)"

convert_with '{strategy: None}'
# Seen with kube-controller-manager 1.34.3:
#   after the orphan deletion: kept
#   after the webhook is back: no widget
await no_widgets
echo "after the webhook is back: no widget"
