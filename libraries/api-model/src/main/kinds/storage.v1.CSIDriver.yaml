group: storage.k8s.io
version: v1
kind: CSIDriver
plural: csidrivers
showsDeleted: true
singular: csidriver
scope: Cluster
storage: csidrivers
strategy: CsiDriverStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: AttachRequired, type: boolean, path: .spec.attachRequired, otherwise: true, description: Whether volumes must be attached to nodes}
- {name: PodInfoOnMount, type: boolean, path: .spec.podInfoOnMount, otherwise: false, description: Whether the driver is told about the pod}
- {name: StorageCapacity, type: boolean, path: .spec.storageCapacity, otherwise: false, description: Whether the driver publishes free capacity}
- {name: TokenRequests, computed: driverTokens, description: Audiences of the tokens that the driver gets}
- {name: RequiresRepublish, type: boolean, path: .spec.requiresRepublish, otherwise: false, description: Whether volumes are published again and again}
- {name: Modes, computed: driverModes, description: Life of the volumes}
- {name: Age, computed: age, description: Time since creation}
types:
  CSIDriverSpec:
    lists:
      tokenRequests: atomic
      volumeLifecycleModes: set
    defaults:
      attachRequired: true
      podInfoOnMount: false
      storageCapacity: false
      requiresRepublish: false
      seLinuxMount: false
      preventPodSchedulingIfMissing: false
      fsGroupPolicy: ReadWriteOnceWithFSType
      volumeLifecycleModes: [Persistent]
    enums: {fsGroupPolicy: [File, None, ReadWriteOnceWithFSType]}
