group: coordination.k8s.io
version: v1
kind: Lease
plural: leases
singular: lease
scope: Namespaced
storage: leases
strategy: LeaseStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Holder, path: .spec.holderIdentity, description: Who holds the lease}
- {name: Age, computed: age, description: Time since creation}
types:
  LeaseSpec:
    refs: {acquireTime: MicroTime, renewTime: MicroTime}
