kaptan:
  client:
    kubeconfig: /keys/kubelet-node-1.conf
  agent:
    node-name: node-1
    data-dir: /data/nodes/node-1
    engine-dir: /data/engine
    image-source: unix:///var/run/docker.sock
    listen: 0.0.0.0:10250
    node-address: 10.245.0.1
    cluster-cidr: 10.245.0.0/17
    tls:
      certificate: /keys/kubelet-node-1.crt
      key: /keys/kubelet-node-1.key
      client-ca: /keys/ca.crt
    # As in a standalone cluster. The kubelet's percentages would stop all Pods on a large disk that is 85% full.
    node-pressure:
      eviction-hard: memory.available<100Mi,nodefs.available<1Gi,imagefs.available<1Gi
      image-gc-high-threshold-percent: 100
    service-proxy:
      enabled: true
      # The gateway and the containers that publish ports are outside the node.
      allow-external-traffic: true
      kubeconfig: /network/network.conf
      service-cidr: 10.128.0.0/16
      load-balancer-cidr: 10.129.0.0/16
      dns-address: 10.128.0.10
