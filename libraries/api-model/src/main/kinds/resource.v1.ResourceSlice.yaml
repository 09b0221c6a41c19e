group: resource.k8s.io
version: v1
kind: ResourceSlice
plural: resourceslices
showsDeleted: true
singular: resourceslice
scope: Cluster
storage: resourceslices
strategy: ResourceSliceStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Node, path: .spec.nodeName, otherwise: "", description: The node with the devices}
- {name: Driver, path: .spec.driver, description: The driver of the devices}
- {name: Pool, path: .spec.pool.name, description: The pool of the devices}
- {name: Age, computed: age, description: Time since creation}
selectableFields:
- {label: spec.nodeName}
- {label: spec.driver}
- {label: spec.pool.name, since: "1.37"}
types:
  ResourceSliceSpec:
    lists:
      devices: atomic
      sharedCounters: atomic
  Device:
    lists:
      bindingConditions: atomic
      bindingFailureConditions: atomic
      consumesCounters: atomic
      taints: atomic
  DeviceAttribute:
    lists:
      bools: atomic
      ints: atomic
      strings: atomic
      versions: atomic
  DeviceTaint:
    enums: {effect: [NoExecute, NoSchedule, None]}
  CapacityRequestPolicy:
    lists:
      validValues: atomic
