#!/usr/bin/env bash
# A dashboard asks for IPAddresses as a Table and pairs each row's cells with the column definitions, as the Table type describes.
# kube-apiserver defines two columns, and sends three cells in each row: the object's age has no column.
# A client that looks up the column of each cell runs out of columns. Live with it by iterating over the columns instead.
# Kaptan sends one cell for each column.
#
# needs: micromamba, curl, jq, openssl; free ports 24441, 24442 and 24443 on loopback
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

addresses=https://127.0.0.1:24443/apis/networking.k8s.io/v1/ipaddresses
ask -o /dev/null "$addresses" -d '{"apiVersion":"networking.k8s.io/v1","kind":"IPAddress","metadata":{"name":"192.0.2.7"},
  "spec":{"parentRef":{"group":"example.org","resource":"pools","name":"blue"}}}'
ask -o table.json -H 'Accept: application/json;as=Table;v=v1;g=meta.k8s.io' "$addresses/192.0.2.7"
jq -c '{columns: [.columnDefinitions[].name], cells: .rows[0].cells}' table.json
# Seen with kube-apiserver 1.34.3:
#   {"columns":["Name","ParentRef"],"cells":["192.0.2.7","pools.example.org/blue","0s"]}
jq -e '(.columnDefinitions | length) == 2 and (.rows[0].cells | length) == 3' table.json > /dev/null || { echo "this has changed" >&2; exit 1; }
