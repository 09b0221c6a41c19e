# Runs the five services in containers of their own. Each reads its application.yaml from cli/src/main/dist/image/compose.
#
#   docker compose up --build -d --wait
#   docker compose logs ready            # the addresses of the web UI and Swagger UI, and a link that signs you in
#   (umask 077 && docker compose run --rm -T kubeconfig > ~/kaptan.kubeconfig)
#   KUBECONFIG=~/kaptan.kubeconfig kubectl get nodes
name: kaptan

# All services run the image that pki builds. On Docker's containerd image store, two builds of one tag fail.
x-kaptan: &kaptan
  image: kaptan-compose:latest
  pull_policy: never
  entrypoint: [/opt/kaptan/image/service-entrypoint, "@/opt/kaptan/image/compose/jvm.options"]
  restart: unless-stopped

x-after-pki: &after-pki
  pki: {condition: service_completed_successfully}

services:
  pki:
    <<: *kaptan
    build:
      context: ${KAPTAN_DISTRIBUTION:-.}
      target: service
      args:
        BUILD_IMAGE: ${KAPTAN_BUILD_IMAGE:-maven:3-eclipse-temurin-25}
        RUNTIME_IMAGE: ${KAPTAN_RUNTIME_IMAGE:-node-base}
        TRAINING_SECONDS: ${KAPTAN_TRAINING_SECONDS:-600}
        OWN_CACHES: "false"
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
      - monitoring-keys:/keys/monitoring

  state:
    <<: *kaptan
    depends_on: *after-pki
    command: [dev.kaptan.state.StateApplication, --spring.config.import=/opt/kaptan/image/compose/state/application.yaml]
    networks: [store]
    volumes: [state-keys:/keys:ro, state:/var/lib/kaptan]

  gateway:
    <<: *kaptan
    depends_on:
      <<: *after-pki
      state: {condition: service_started}
      keycloak-setup: {condition: service_completed_successfully, required: false}
    command: [dev.kaptan.gateway.GatewayApplication, --spring.config.import=/opt/kaptan/image/compose/gateway/application.yaml]
    ports: ["127.0.0.1:${KAPTAN_PORT:-6443}:6443"]
    extra_hosts: [host.kaptan.internal:host-gateway]
    networks:
      default: {ipv4_address: 10.245.254.9}
      store:
    volumes: [gateway-keys:/keys:ro, gateway:/var/lib/kaptan, single-sign-on:/single-sign-on:ro]

  # Exits when the API and the node are ready, so that `up --wait` waits for it. Unlike a health check, it costs nothing afterwards.
  ready:
    <<: *kaptan
    restart: "no"
    depends_on:
      gateway: {condition: service_started}
    command: [dev.kaptan.cli.Main, await, --kubeconfig=/keys/kubeconfig, --server=https://gateway:6443, --nodes=1, --login]
    volumes: [admin-keys:/keys:ro]

  scheduler:
    <<: *kaptan
    depends_on:
      ready: {condition: service_completed_successfully}
    command: [dev.kaptan.scheduler.SchedulerApplication, --spring.config.import=/opt/kaptan/image/compose/scheduler/application.yaml]
    volumes: [scheduler-keys:/keys:ro]

  controller:
    <<: *kaptan
    depends_on: *after-pki
    command: [dev.kaptan.controller.ControllerApplication, --spring.config.import=/opt/kaptan/image/compose/controller/application.yaml]
    volumes: [controller-keys:/keys:ro]

  # Runs the Pods on its own containerd. Through the socket, it copies Docker's images and publishes the ports of Services.
  agent:
    <<: *kaptan
    # Compose stops services in reverse order, and the hooks of Pods may need the API.
    depends_on:
      <<: *after-pki
      gateway: {condition: service_started}
    # The agent exits as soon as its Pods have stopped, each within its own grace period.
    stop_grace_period: 20m
    entrypoint: [tini, --, /opt/kaptan/image/node-entrypoint]
    command:
      - /opt/kaptan/image/service-entrypoint
      - "@/opt/kaptan/image/compose/jvm.options"
      - dev.kaptan.cli.Main
      - run-agent
      - --publisher-kubeconfig=/admin/kubeconfig
      - --spring.config.import=/opt/kaptan/image/compose/agent/application.yaml
    environment: {KAPTAN_NODE_CONTAINER: "true"}
    labels: {dev.kaptan.role: node}
    privileged: true
    sysctls: {net.ipv4.conf.all.proxy_arp: 1}
    extra_hosts: [host.kaptan.internal:host-gateway]
    volumes:
      - node-1-keys:/keys:ro
      - network-keys:/network:ro
      - admin-keys:/admin:ro # the Docker socket gives access to them anyway
      - node-1:/data
      - /var/run/docker.sock:/var/run/docker.sock

  kubeconfig:
    <<: *kaptan
    restart: "no"
    profiles: [tools]
    depends_on: *after-pki
    entrypoint: [cat, /keys/kubeconfig]
    volumes: [admin-keys:/keys:ro]

  # docker compose --profile keycloak up --build -d --wait
  # docker compose logs keycloak-setup   # the users and their passwords
  keycloak:
    image: keycloak/keycloak:26.7.3
    profiles: [keycloak]
    restart: unless-stopped
    depends_on:
      keycloak-setup: {condition: service_completed_successfully}
      keycloak-rbac: {condition: service_completed_successfully}
    command:
      - --config-file=/opt/keycloak/data/import/keycloak.conf
      - start
      - --import-realm
      - --https-key-store-file=/opt/keycloak/data/import/tls.p12
    environment: {JAVA_OPTS_KC_HEAP: -Xmx512m}
    ports: ["127.0.0.1:${KAPTAN_KEYCLOAK_PORT:-8443}:8443"]
    # The image has no HTTP client.
    healthcheck:
      test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/9000 && printf "GET /health/ready HTTP/1.0\r\n\r\n" >&3 && read -r _ status _ <&3 && [ "$$status" = 200 ]']
      interval: 5s
      start_period: 15m
    volumes: [keycloak:/opt/keycloak/data, keycloak-setup:/opt/keycloak/data/import:ro]

  keycloak-setup:
    <<: *kaptan
    restart: "no"
    profiles: [keycloak]
    depends_on: *after-pki
    entrypoint: [sh, /opt/kaptan/image/compose/keycloak/setup]
    command: [/keycloak, /single-sign-on, "${KAPTAN_PORT:-6443}", "${KAPTAN_KEYCLOAK_PORT:-8443}"]
    volumes: [keycloak-setup:/keycloak, single-sign-on:/single-sign-on]

  keycloak-rbac:
    <<: *kaptan
    restart: "no"
    profiles: [keycloak]
    depends_on:
      ready: {condition: service_completed_successfully}
    command: [dev.kaptan.cli.Main, await, --kubeconfig=/keys/kubeconfig, --server=https://gateway:6443, --apply=/opt/kaptan/image/compose/keycloak/rbac.yaml]
    volumes: [admin-keys:/keys:ro]

  # docker compose --profile monitoring up --build -d --wait
  # docker compose logs monitoring-setup   # the user and its password
  monitoring-setup:
    <<: *kaptan
    restart: "no"
    profiles: [monitoring]
    depends_on: *after-pki
    entrypoint: [sh, /opt/kaptan/image/compose/monitoring-setup, /login]
    volumes: [monitoring-login:/login]

  prometheus:
    image: prom/prometheus:v3.5.3
    profiles: [monitoring]
    restart: unless-stopped
    depends_on: &after-login
      monitoring-setup: {condition: service_completed_successfully}
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --web.config.file=/login/web.yml]
    # Only root can read the token.
    user: "0"
    ports: ["127.0.0.1:${KAPTAN_PROMETHEUS_PORT:-9090}:9090"]
    networks: [default, store]
    volumes:
      - ./cli/compose/monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - monitoring-keys:/keys:ro
      - monitoring-login:/login:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:12.2.0
    profiles: [monitoring]
    restart: unless-stopped
    ports: ["127.0.0.1:${KAPTAN_GRAFANA_PORT:-3000}:3000"]
    depends_on: *after-login
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /login/password
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /dashboards/kaptan.json
    volumes:
      - ./cli/compose/monitoring/grafana-datasource.yml:/etc/grafana/provisioning/datasources/kaptan.yml:ro
      - ./cli/compose/monitoring/grafana-dashboards.yml:/etc/grafana/provisioning/dashboards/kaptan.yml:ro
      - ./docs/dashboards:/dashboards:ro
      - monitoring-login:/login:ro

networks:
  # Pods have the lower half of this range, for which the agent responds to ARP requests. The gateway therefore reaches them.
  default:
    ipam:
      config: [{subnet: 10.245.0.0/16, gateway: 10.245.255.254, ip_range: 10.245.255.0/24}]
  # Pods cannot reach this one.
  store:
    internal: true

volumes:
  pki:
  state-keys:
  gateway-keys:
  scheduler-keys:
  controller-keys:
  node-1-keys:
  network-keys:
  admin-keys:
  single-sign-on:
  keycloak-setup:
  keycloak:
  monitoring-keys:
  monitoring-login:
  prometheus:
  state:
  gateway:
  node-1:
