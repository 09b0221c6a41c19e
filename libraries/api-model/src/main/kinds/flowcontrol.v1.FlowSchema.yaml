group: flowcontrol.apiserver.k8s.io
version: v1
kind: FlowSchema
plural: flowschemas
singular: flowschema
scope: Cluster
storage: flowschemas
strategy: FlowSchemaStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: PriorityLevel, path: .spec.priorityLevelConfiguration.name, description: Where its requests queue}
- {name: MatchingPrecedence, type: integer, path: .spec.matchingPrecedence, description: "Rank among schemas, lowest first"}
- {name: DistinguisherMethod, path: .spec.distinguisherMethod.type, otherwise: <none>, description: What tells flows apart}
- {name: Age, computed: age, description: Time since creation}
- {name: MissingPL, computed: flowLacksLevel, description: Whether the priority level is missing}
types:
  FlowSchemaSpec:
    lists:
      rules: atomic
    defaults: {matchingPrecedence: 1000}
  FlowSchemaStatus:
    lists:
      conditions: {map: [type], merge: type}
  FlowDistinguisherMethod:
    enums: {type: [ByNamespace, ByUser]}
  PolicyRulesWithSubjects:
    lists:
      nonResourceRules: atomic
      resourceRules: atomic
      subjects: atomic
  NonResourcePolicyRule:
    lists:
      nonResourceURLs: set
      verbs: set
  ResourcePolicyRule:
    lists:
      apiGroups: set
      namespaces: set
      resources: set
      verbs: set
  Subject:
    enums: {kind: [Group, ServiceAccount, User]}
