group: ""
version: v1
kind: PersistentVolumeClaim
plural: persistentvolumeclaims
singular: persistentvolumeclaim
shortNames: [pvc]
scope: Namespaced
storage: persistentvolumeclaims
showsDeleted: true
strategy: PersistentVolumeClaimStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Status, computed: volumePhase, description: Whether the claim has a volume}
- {name: Volume, path: .spec.volumeName, otherwise: "", description: The volume that the claim has}
- {name: Capacity, computed: claimCapacity, description: Size of the volume}
- {name: Access Modes, computed: claimAccessModes, description: How the volume can be mounted}
- {name: StorageClass, computed: storageClassName, description: Class of the volume}
- {name: VolumeAttributesClass, path: .spec.volumeAttributesClassName, otherwise: <unset>, description: Attributes class of the volume}
- {name: Age, computed: age, description: Time since creation}
- {name: VolumeMode, priority: 1, path: .spec.volumeMode, otherwise: <unset>, description: Whether it is a filesystem or a block device}
types:
  PersistentVolumeClaimStatus:
    lists:
      accessModes: atomic
      conditions: {map: [type], merge: type}
    maps: {allocatedResourceStatuses: granular}
