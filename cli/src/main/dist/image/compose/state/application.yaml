kaptan:
  state:
    data-dir: /var/lib/kaptan
    listen: 0.0.0.0:2379
    tls:
      certificate: /keys/etcd-server.crt
      key: /keys/etcd-server.key
      client-ca: /keys/etcd-ca.crt
# Prometheus scrapes this port, which only the network `store` reaches.
server: {address: 0.0.0.0, port: 2381}
