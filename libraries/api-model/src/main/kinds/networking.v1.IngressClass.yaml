group: networking.k8s.io
version: v1
kind: IngressClass
plural: ingressclasses
singular: ingressclass
scope: Cluster
storage: ingressclasses
strategy: IngressClassStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Controller, path: .spec.controller, otherwise: "", description: What serves Ingresses of the class}
- {name: Parameters, computed: ingressClassParameters, description: An object with further settings}
- {name: Age, computed: age, description: Time since creation}
types:
  IngressClassParametersReference:
    defaults: {scope: Cluster}
    enums: {scope: [Cluster, Namespace]}
