group: flowcontrol.apiserver.k8s.io
version: v1
kind: PriorityLevelConfiguration
plural: prioritylevelconfigurations
singular: prioritylevelconfiguration
scope: Cluster
storage: prioritylevelconfigurations
strategy: PriorityLevelStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Type, path: .spec.type, description: Whether requests are limited}
- {name: NominalConcurrencyShares, path: .spec.limited.nominalConcurrencyShares, otherwise: <none>, description: Its share of the seats}
- {name: Queues, path: .spec.limited.limitResponse.queuing.queues, otherwise: <none>, description: Number of queues}
- {name: HandSize, path: .spec.limited.limitResponse.queuing.handSize, otherwise: <none>, description: Queues that a flow may use}
- {name: QueueLengthLimit, path: .spec.limited.limitResponse.queuing.queueLengthLimit, otherwise: <none>, description: Requests that may wait in a queue}
- {name: Age, computed: age, description: Time since creation}
types:
  PriorityLevelConfigurationSpec:
    enums: {type: [Exempt, Limited]}
  PriorityLevelConfigurationStatus:
    lists:
      conditions: {map: [type], merge: type}
  ExemptPriorityLevelConfiguration:
    defaults: {nominalConcurrencyShares: 0, lendablePercent: 0}
  LimitedPriorityLevelConfiguration:
    defaults: {nominalConcurrencyShares: 30, lendablePercent: 0}
  LimitResponse:
    enums: {type: [Queue, Reject]}
  QueuingConfiguration:
    defaults: {handSize: 8, queues: 64, queueLengthLimit: 50}
