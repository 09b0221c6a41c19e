group: networking.k8s.io
version: v1
kind: ServiceCIDR
plural: servicecidrs
singular: servicecidr
scope: Cluster
storage: servicecidrs
strategy: ServiceCidrStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: CIDRs, computed: serviceCidrs, description: Ranges of addresses of Services}
- {name: Age, computed: age, description: Time since creation}
types:
  ServiceCIDRSpec:
    lists:
      cidrs: atomic
  ServiceCIDRStatus:
    lists:
      conditions: {map: [type], merge: type}
