group: storage.k8s.io
version: v1
kind: CSINode
plural: csinodes
showsDeleted: true
singular: csinode
scope: Cluster
storage: csinodes
strategy: CsiNodeStrategy
subresources:
  status: {since: "1.37"}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Drivers, type: integer, computed: nodeDrivers, description: Number of drivers on the node}
- {name: Age, computed: age, description: Time since creation}
types:
  CSINodeSpec:
    lists:
      drivers: {map: [name], merge: name}
  CSINodeDriver:
    lists:
      topologyKeys: atomic
