group: scheduling.k8s.io
version: v1
kind: PriorityClass
plural: priorityclasses
singular: priorityclass
shortNames: [pc]
scope: Cluster
storage: priorityclasses
strategy: PriorityClassStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Value, type: integer, path: .value, description: "The priority of pods of the class, higher first"}
- {name: Global-Default, type: boolean, path: .globalDefault, otherwise: false, description: Whether pods without a class get it}
- {name: Age, computed: age, description: Time since creation}
- {name: PreemptionPolicy, path: .preemptionPolicy, description: Whether its pods make room for themselves}
types:
  PriorityClass:
    defaults: {preemptionPolicy: PreemptLowerPriority}
    enums: {preemptionPolicy: [Never, PreemptLowerPriority]}
