group: storage.k8s.io
version: v1
kind: CSIStorageCapacity
plural: csistoragecapacities
singular: csistoragecapacity
scope: Namespaced
storage: csistoragecapacities
immutable: [nodeTopology, storageClassName]
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: StorageClassName, path: .storageClassName, description: The class that the capacity is for}
- {name: Capacity, path: .capacity, otherwise: <unset>, description: Free capacity}
