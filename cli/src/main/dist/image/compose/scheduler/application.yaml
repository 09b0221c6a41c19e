kaptan:
  client:
    kubeconfig: /keys/scheduler.conf
# Prometheus scrapes this port with a token.
server.address: 0.0.0.0
management.endpoint.health.show-details: never
