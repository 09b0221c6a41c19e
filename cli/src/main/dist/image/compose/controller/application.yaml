kaptan:
  client:
    kubeconfig: /keys/controller-manager.conf
  controller:
    cluster-cidr: 10.245.0.0/17
    load-balancer-cidr: 10.129.0.0/16
    # The agent gives LoadBalancer Services their addresses.
    disable: servicelb
    cluster-dns: 10.128.0.10
    root-ca: /keys/ca.crt
# Prometheus scrapes this port with a token.
server.address: 0.0.0.0
management.endpoint.health.show-details: never
