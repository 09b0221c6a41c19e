#!/usr/bin/env bash
# A MutatingAdmissionPolicy labels HorizontalPodAutoscalers. Its rule names autoscaling/v2, and the default
# matchPolicy, Equivalent, extends it to autoscaling/v1. kube-apiserver mutates a v2 object, and denies a
# valid v1 object because it cannot convert the result back.
# Live with it by naming every served version in the rule.
# Kaptan converts the mutated object back.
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
    --feature-gates MutatingAdmissionPolicy=true --runtime-config admissionregistration.k8s.io/v1beta1=true \
    --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv --service-account-issuer https://accounts.example \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key > apiserver.log 2>&1 &
running+=($!)
ask() { curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@"; }
for _ in $(seq 240); do
    [ "$(ask https://127.0.0.1:24433/readyz || true)" = ok ] && break
    sleep 0.5
done

apis=https://127.0.0.1:24433/apis
ask -f -o /dev/null "$apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolicies" -d '{"metadata":{"name":"label"},"spec":{
  "reinvocationPolicy":"Never","matchConstraints":{"resourceRules":[{"apiGroups":["autoscaling"],"apiVersions":["v2"],
    "operations":["CREATE"],"resources":["horizontalpodautoscalers"]}]},
  "mutations":[{"patchType":"JSONPatch","jsonPatch":{"expression":"[JSONPatch{op: \"add\", path: \"/metadata/labels\", value: {\"k\": \"mutated\"}}]"}}]}}'
ask -f -o /dev/null "$apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolicybindings" \
    -d '{"metadata":{"name":"label"},"spec":{"policyName":"label"}}'

autoscaler='{"metadata":{"name":"web"},"spec":{"maxReplicas":2,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}}}'
try() { ask -o "$1.json" -w '%{http_code}' -d "$autoscaler" "$apis/autoscaling/$1/namespaces/default/horizontalpodautoscalers?dryRun=All"; }
for _ in $(seq 60); do
    named=$(try v2)
    grep -q mutated v2.json && break
    sleep 0.5
done
other=$(try v1)
echo "v2: $named"
echo "v1: $other $(sed -n 's/.*denied request: \([^"]*\)".*/\1/p' v1.json | head -1)"
# Seen with kube-apiserver 1.34.3:
#   v2: 201
#   v1: 403 converting (v2.HorizontalPodAutoscaler) to (v1.HorizontalPodAutoscaler): unknown conversion
[ "$named" = 201 ] && grep -q 'unknown conversion' v1.json || { echo "this has changed" >&2; exit 1; }
