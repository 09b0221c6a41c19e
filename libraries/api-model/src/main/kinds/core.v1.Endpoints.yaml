group: ""
version: v1
kind: Endpoints
plural: endpoints
singular: endpoints
shortNames: [ep]
scope: Namespaced
storage: services/endpoints
strategy: EndpointsStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Endpoints, computed: endpoints, description: Addresses and ports that take traffic}
- {name: Age, computed: age, description: Time since creation}
types:
  Endpoints:
    lists:
      subsets: atomic
  EndpointSubset:
    lists:
      addresses: atomic
      notReadyAddresses: atomic
      ports: atomic
  EndpointAddress: {atomic: true}
  EndpointPort:
    atomic: true
    defaults: {protocol: TCP}
    enums: {protocol: [SCTP, TCP, UDP]}
  ObjectReference: {atomic: true}
