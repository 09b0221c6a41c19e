# Runs the cluster of docker-compose.yml with IPv4 and IPv6:
#   docker compose -f docker-compose.yml -f cli/compose/dual-stack.yml up --build -d --wait
# For new clusters only. IPv6 stays inside the node, so Docker's networks need none.
services:
  gateway:
    environment:
      KAPTAN_GATEWAY_SERVICE_CIDR: &services 10.128.0.0/16,fd00:10:128::/112
  controller:
    environment:
      KAPTAN_CONTROLLER_CLUSTER_CIDR: &pods 10.245.0.0/17,fd00:10:245::/57
  agent:
    environment:
      KAPTAN_AGENT_NODE_ADDRESS: 10.245.0.1,fd00:10:245::1
      KAPTAN_AGENT_CLUSTER_CIDR: *pods
      KAPTAN_AGENT_SERVICE_PROXY_SERVICE_CIDR: *services
