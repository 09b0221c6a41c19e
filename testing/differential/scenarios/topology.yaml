observe: [slice]
countsNodes: true
scenarios:
  hints need an endpoint for each zone:
  - create pod a: {spec: {nodeName: node-a}}
  - create pod b: {spec: {nodeName: node-c}}
  - ready pod a: {podIP: 10.1.0.1}
  - create service web: &auto {metadata: {annotations: {service.kubernetes.io/topology-mode: Auto}}}
  - ready pod b: {podIP: 10.1.0.2}
  three endpoints would overload one of two zones:
  - create pod a,b,c
  - ready pod *: {podIP: 10.1.0.1}
  - create service web: *auto
