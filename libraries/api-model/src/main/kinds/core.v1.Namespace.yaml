group: ""
version: v1
kind: Namespace
plural: namespaces
singular: namespace
shortNames: [ns]
scope: Cluster
verbs: [create, delete, get, list, patch, update, watch]
storage: namespaces
strategy: NamespaceStrategy
subresources:
  finalize: {verbs: [update]}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Status, path: .status.phase, description: Active or Terminating}
- {name: Age, computed: age, description: Time since creation}
selectableFields:
- {label: status.phase}
types:
  NamespaceSpec:
    lists:
      finalizers: atomic
  NamespaceStatus:
    lists:
      conditions: {map: [type], merge: type}
