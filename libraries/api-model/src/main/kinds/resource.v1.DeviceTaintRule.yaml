group: resource.k8s.io
version: v1
kind: DeviceTaintRule
plural: devicetaintrules
singular: devicetaintrule
scope: Cluster
storage: devicetaintrules
strategy: DeviceTaintRuleStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Key, path: .spec.taint.key, description: The key of the taint}
- {name: Value, path: .spec.taint.value, otherwise: "", description: The value of the taint}
- {name: Effect, path: .spec.taint.effect, description: The effect of the taint}
- {name: TimeAdded, computed: taintAge, description: Time since the taint was added}
- {name: Age, computed: age, description: Time since creation}
unpublished:
  DeviceTaintRule:
    description: Taints the selected devices, as if their driver had listed the taint in its ResourceSlices.
    fields:
      spec: {number: 2, type: DeviceTaintRuleSpec, required: true, description: The taint and the devices that get it.}
      status: {number: 3, type: DeviceTaintRuleStatus, description: The progress of the evictions.}
  DeviceTaintRuleSpec:
    description: A taint and the devices that get it.
    fields:
      deviceSelector: {number: 1, type: DeviceTaintSelector, pointer: true, description: "Selects the devices. An empty selector selects all devices, and a missing one selects none."}
      taint: {number: 2, type: DeviceTaint, required: true, description: The taint to apply.}
  DeviceTaintSelector:
    description: Selects the devices that match all fields that are set.
    fields:
      driver: {number: 2, type: string, pointer: true, description: The name of the driver.}
      pool: {number: 3, type: string, pointer: true, description: The name of the resource pool.}
      device: {number: 4, type: string, pointer: true, description: The name of the device.}
  DeviceTaintRuleStatus:
    description: The progress of the evictions that a rule causes.
    fields:
      conditions: {number: 1, type: meta.v1.Condition, list: {map: [type], merge: type}, description: "At most eight conditions. EvictionInProgress is True while Pods wait for eviction. For the effect None, its message says what NoExecute would evict."}
