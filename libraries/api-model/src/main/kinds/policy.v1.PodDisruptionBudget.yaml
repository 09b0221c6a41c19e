group: policy
version: v1
kind: PodDisruptionBudget
plural: poddisruptionbudgets
singular: poddisruptionbudget
shortNames: [pdb]
scope: Namespaced
storage: poddisruptionbudgets
strategy: PodDisruptionBudgetStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Min Available, computed: budgetMinAvailable, description: Pods that must stay}
- {name: Max Unavailable, computed: budgetMaxUnavailable, description: Pods that may be missing}
- {name: Allowed Disruptions, type: integer, path: .status.disruptionsAllowed, otherwise: 0, description: Pods that may be evicted now}
- {name: Age, computed: age, description: Time since creation}
types:
  PodDisruptionBudgetSpec:
    maps: {selector: {replace: true}}
    enums: {unhealthyPodEvictionPolicy: [AlwaysAllow, IfHealthyBudget]}
  PodDisruptionBudgetStatus:
    lists:
      conditions: {map: [type], merge: type}
