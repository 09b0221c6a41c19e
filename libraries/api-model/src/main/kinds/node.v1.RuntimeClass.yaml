group: node.k8s.io
version: v1
kind: RuntimeClass
plural: runtimeclasses
singular: runtimeclass
scope: Cluster
storage: runtimeclasses
strategy: RuntimeClassStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Handler, path: .handler, description: What the container runtime calls it}
- {name: Age, computed: age, description: Time since creation}
types:
  Scheduling:
    lists:
      tolerations: atomic
    maps: {nodeSelector: atomic}
