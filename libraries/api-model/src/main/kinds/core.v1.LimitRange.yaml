group: ""
version: v1
kind: LimitRange
plural: limitranges
singular: limitrange
shortNames: [limits]
scope: Namespaced
storage: limitranges
strategy: LimitRangeStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Created At, type: date, computed: creationTime, description: Time of creation}
types:
  LimitRangeSpec:
    lists:
      limits: atomic
