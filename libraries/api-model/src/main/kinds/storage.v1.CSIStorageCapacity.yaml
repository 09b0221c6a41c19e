group: storage.k8s.io
version: v1
kind: CSIStorageCapacity
plural: csistoragecapacities
singular: csistoragecapacity
scope: Namespaced
storage: csistoragecapacities
immutable: [nodeTopology, storageClassName]
unconditionalUpdate: false
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Created At, type: date, path: .metadata.creationTimestamp, description: Time of creation}
