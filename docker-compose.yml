# Runs the five services as separate processes, with one node on the same Docker engine.
#
#   docker compose up --build -d --wait
#   docker compose run --rm -T kubeconfig > kubeconfig
#   KUBECONFIG=kubeconfig kubectl get nodes
name: kaptan

x-kaptan: &kaptan
  image: kaptan:latest
  build:
    context: .
    dockerfile: cli/Dockerfile
    args:
      BUILD_IMAGE: ${KAPTAN_BUILD_IMAGE:-maven:3-eclipse-temurin-25}
      RUNTIME_IMAGE: ${KAPTAN_RUNTIME_IMAGE:-eclipse-temurin:25-jre}
      SOURCE: ${KAPTAN_SOURCE:-build}
  restart: unless-stopped

services:
  pki:
    <<: *kaptan
    restart: "no"
    command:
      - dev.kaptan.cli.Main
      - pki
      - --out=/pki
      - --server=https://127.0.0.1:${KAPTAN_PORT:-6443}
      - --internal-server=https://gateway:6443
      - --host=state,gateway,localhost,127.0.0.1,10.245.0.1
      - --service-address=10.128.0.1
      - --node=node-1
      - --keys=/keys
    # Each service gets only its own keys. The CA keys stay here.
    volumes:
      - pki:/pki
      - state-keys:/keys/state
      - gateway-keys:/keys/gateway
      - scheduler-keys:/keys/scheduler
      - controller-keys:/keys/controller
      - node-1-keys:/keys/node-1
      - network-keys:/keys/network
      - admin-keys:/keys/admin

  state:
    <<: *kaptan
    depends_on:
      pki: {condition: service_completed_successfully}
    command:
      - dev.kaptan.state.StateApplication
      - --kaptan.state.data-dir=/var/lib/kaptan
      - --kaptan.state.listen=0.0.0.0:2379
      - --kaptan.state.tls.certificate=/keys/etcd-server.crt
      - --kaptan.state.tls.key=/keys/etcd-server.key
      - --kaptan.state.tls.client-ca=/keys/etcd-ca.crt
    volumes: [state-keys:/keys:ro, state:/var/lib/kaptan]

  gateway:
    <<: *kaptan
    depends_on:
      pki: {condition: service_completed_successfully}
    command:
      - dev.kaptan.gateway.GatewayApplication
      - --kaptan.gateway.listen=0.0.0.0:6443
      - --kaptan.gateway.advertise-address=10.245.255.9
      - --kaptan.gateway.service-cidr=10.128.0.0/16
      - --kaptan.gateway.tls.certificate=/keys/apiserver.crt
      - --kaptan.gateway.tls.key=/keys/apiserver.key
      - --kaptan.gateway.tls.client-ca=/keys/ca.crt
      - --kaptan.gateway.store.ca=/keys/etcd-ca.crt
      - --kaptan.gateway.store.certificate=/keys/apiserver-etcd-client.crt
      - --kaptan.gateway.store.key=/keys/apiserver-etcd-client.key
      - --kaptan.gateway.service-account.signing-key=/keys/sa.key
      - --kaptan.gateway.encryption-provider-config=/keys/encryption.yaml
      - --kaptan.gateway.kubelet.ca=/keys/ca.crt
      - --kaptan.gateway.kubelet.certificate=/keys/apiserver-kubelet-client.crt
      - --kaptan.gateway.kubelet.key=/keys/apiserver-kubelet-client.key
      - --kaptan.gateway.front-proxy.ca=/keys/front-proxy-ca.crt
      - --kaptan.gateway.front-proxy.certificate=/keys/front-proxy-client.crt
      - --kaptan.gateway.front-proxy.key=/keys/front-proxy-client.key
    environment:
      KAPTAN_GATEWAY_STORE_ENDPOINTS: https://state:2379
    ports: ["127.0.0.1:${KAPTAN_PORT:-6443}:6443"]
    volumes: [gateway-keys:/keys:ro]
    networks:
      default: {}
      pods: {ipv4_address: 10.245.255.9}

  # Exits when the API is ready, so that `up --wait` waits for it. Unlike a health check, it costs nothing afterwards.
  ready:
    <<: *kaptan
    restart: "no"
    depends_on:
      gateway: {condition: service_started}
    command: [dev.kaptan.cli.Main, await, --kubeconfig=/keys/scheduler.conf]
    volumes: [scheduler-keys:/keys:ro]

  scheduler:
    <<: *kaptan
    depends_on:
      ready: {condition: service_completed_successfully}
    command:
      - dev.kaptan.scheduler.SchedulerApplication
      - --kaptan.client.kubeconfig=/keys/scheduler.conf
    volumes: [scheduler-keys:/keys:ro]

  controller:
    <<: *kaptan
    depends_on:
      pki: {condition: service_completed_successfully}
    command:
      - dev.kaptan.controller.ControllerApplication
      - --kaptan.client.kubeconfig=/keys/controller-manager.conf
      - --kaptan.controller.cluster-cidr=10.245.0.0/16
      - --kaptan.controller.load-balancer-cidr=10.129.0.0/16
      - --kaptan.controller.cluster-dns=10.128.0.10
      - --kaptan.controller.root-ca=/keys/ca.crt
    volumes: [controller-keys:/keys:ro]

  # Pod volumes must have the same path for the agent and the engine. The host network lets the agent serve DNS, Services
  # and Ingresses. It changes the host's packet rules through the engine, and reverts them on exit.
  agent:
    <<: *kaptan
    depends_on:
      pki: {condition: service_completed_successfully}
    command:
      - dev.kaptan.agent.AgentApplication
      - --kaptan.client.kubeconfig=/keys/kubelet-node-1.conf
      - --kaptan.agent.node-name=node-1
      - --kaptan.agent.data-dir=/var/lib/kaptan-compose/node-1
      - --kaptan.agent.listen=10.245.0.1:10250
      - --kaptan.agent.node-address=10.245.0.1
      - --kaptan.agent.network=kaptan-compose-pods
      - --kaptan.agent.cluster-cidr=10.245.0.0/16
      - --kaptan.agent.tls.certificate=/keys/kubelet-node-1.crt
      - --kaptan.agent.tls.key=/keys/kubelet-node-1.key
      - --kaptan.agent.tls.client-ca=/keys/ca.crt
      - --kaptan.agent.service-proxy.enabled=true
      - --kaptan.agent.service-proxy.in-container=true
      - --kaptan.agent.service-proxy.allow-external-traffic=${KAPTAN_ALLOW_EXTERNAL_TRAFFIC:-false}
      - --kaptan.agent.service-proxy.table=kaptan_compose
      - --kaptan.agent.service-proxy.kubeconfig=/network/network.conf
      - --kaptan.agent.service-proxy.service-cidr=10.128.0.0/16
      - --kaptan.agent.service-proxy.load-balancer-cidr=10.129.0.0/16
      - --kaptan.agent.service-proxy.dns-address=10.128.0.10
    volumes:
      - node-1-keys:/keys:ro
      - network-keys:/network:ro
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/kaptan-compose:/var/lib/kaptan-compose
    network_mode: host
    extra_hosts: ["gateway:10.245.255.9"]
    # Allows time to remove the packet rules from the host.
    stop_grace_period: 1m

  # docker compose run --rm -T kubeconfig > kubeconfig
  kubeconfig:
    <<: *kaptan
    restart: "no"
    profiles: [tools]
    depends_on:
      pki: {condition: service_completed_successfully}
    entrypoint: [cat, /keys/kubeconfig]
    volumes: [admin-keys:/keys:ro]

networks:
  # The Pod network. The gateway joins it to reach Pods, with an address outside every node's range.
  pods:
    name: kaptan-compose-pods
    ipam:
      config: [{subnet: 10.245.0.0/16, gateway: 10.245.0.1, ip_range: 10.245.255.0/24}]

volumes:
  pki:
  state-keys:
  gateway-keys:
  scheduler-keys:
  controller-keys:
  node-1-keys:
  network-keys:
  admin-keys:
  state:
