group: discovery.k8s.io
version: v1
kind: EndpointSlice
plural: endpointslices
singular: endpointslice
scope: Namespaced
storage: endpointslices
strategy: EndpointSliceStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: AddressType, path: .addressType, description: Family of the addresses}
- {name: Ports, computed: slicePorts, description: Ports of the endpoints}
- {name: Endpoints, computed: sliceEndpoints, description: Addresses of the endpoints}
- {name: Age, computed: age, description: Time since creation}
types:
  EndpointSlice:
    lists:
      endpoints: atomic
      ports: atomic
    enums: {addressType: [FQDN, IPv4, IPv6]}
  Endpoint:
    lists:
      addresses: set
  EndpointPort:
    atomic: true
    defaults: {name: "", protocol: TCP}
    enums: {protocol: [SCTP, TCP, UDP]}
  EndpointHints:
    lists:
      forNodes: atomic
      forZones: atomic
