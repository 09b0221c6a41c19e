# Runs the cluster of docker-compose.yml with three store members, which tolerates the loss of one:
#   docker compose -f docker-compose.yml -f cli/compose/members.yml up --build -d --wait
#   docker compose -f docker-compose.yml -f cli/compose/members.yml kill state-2
# For new clusters only. To grow an existing store, see docs/how-to/store-members.md.
x-member: &member
  KAPTAN_STATE_PEER_LISTEN: 0.0.0.0:2380
  KAPTAN_STATE_PEER_TLS_CERTIFICATE: /keys/etcd-peer.crt
  KAPTAN_STATE_PEER_TLS_KEY: /keys/etcd-peer.key
  KAPTAN_STATE_PEER_TLS_CA: /keys/etcd-ca.crt
  KAPTAN_STATE_INITIAL_CLUSTER: state=https://state:2380,state-2=https://state-2:2380,state-3=https://state-3:2380

services:
  # The certificates must name all members.
  pki:
    command:
      - dev.kaptan.cli.Main
      - pki
      - --out=/pki
      - --server=https://127.0.0.1:${KAPTAN_PORT:-6443}
      - --internal-server=https://gateway:6443
      - --host=state,state-2,state-3,gateway,localhost,127.0.0.1,10.245.0.1
      - --service-address=10.128.0.1
      - --node=node-1
      - --keys=/keys

  state:
    environment:
      <<: *member
      KAPTAN_STATE_NAME: state
      KAPTAN_STATE_ADVERTISE_CLIENT_URLS: https://state:2379

  state-2:
    extends: {file: docker-compose.yml, service: state}
    environment:
      <<: *member
      KAPTAN_STATE_NAME: state-2
      KAPTAN_STATE_ADVERTISE_CLIENT_URLS: https://state-2:2379
    volumes: [state-keys:/keys:ro, state-2:/var/lib/kaptan]

  state-3:
    extends: {file: docker-compose.yml, service: state}
    environment:
      <<: *member
      KAPTAN_STATE_NAME: state-3
      KAPTAN_STATE_ADVERTISE_CLIENT_URLS: https://state-3:2379
    volumes: [state-keys:/keys:ro, state-3:/var/lib/kaptan]

  gateway:
    depends_on: [state-2, state-3]
    environment:
      KAPTAN_GATEWAY_STORE_ENDPOINTS: https://state:2379,https://state-2:2379,https://state-3:2379

volumes:
  state-2:
  state-3:
