group: storage.k8s.io
version: v1
kind: StorageClass
plural: storageclasses
showsDeleted: true
singular: storageclass
shortNames: [sc]
scope: Cluster
storage: storageclasses
strategy: StorageClassStrategy
columns:
- {name: Name, format: name, computed: storageClassTitle, description: Name of the object}
- {name: Provisioner, path: .provisioner, description: What makes the volumes}
- {name: ReclaimPolicy, path: .reclaimPolicy, otherwise: Delete, description: What happens to a volume when its claim is gone}
- {name: VolumeBindingMode, path: .volumeBindingMode, otherwise: Immediate, description: When claims get their volume}
- {name: AllowVolumeExpansion, path: .allowVolumeExpansion, otherwise: false, description: Whether volumes can grow}
- {name: Age, computed: age, description: Time since creation}
types:
  StorageClass:
    lists:
      allowedTopologies: atomic
      mountOptions: atomic
    defaults: {reclaimPolicy: Delete, volumeBindingMode: Immediate}
    enums: {reclaimPolicy: [Delete, Retain], volumeBindingMode: [Immediate, WaitForFirstConsumer]}
