observe: [node]
scenarios:
  the shared Nodes lose their not-ready taint:
  - create node node-a,node-b: {metadata: {labels: {topology.kubernetes.io/zone: east}}}
  - create node node-c,worker: {metadata: {labels: {topology.kubernetes.io/zone: west}}}
