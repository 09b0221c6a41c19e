group: admissionregistration.k8s.io
version: v1
kind: ValidatingAdmissionPolicy
plural: validatingadmissionpolicies
singular: validatingadmissionpolicy
categories: [api-extensions]
scope: Cluster
storage: validatingadmissionpolicies
strategy: ValidatingPolicyStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Validations, type: integer, computed: policyValidations, description: Number of rules}
- {name: ParamKind, computed: policyParameters, description: Kind of the objects with its parameters}
- {name: Age, computed: age, description: Time since creation}
types:
  ValidatingAdmissionPolicySpec:
    lists:
      auditAnnotations: atomic
      matchConditions: {map: [name], merge: name}
      validations: atomic
      variables: {map: [name], merge: name}
    defaults: {failurePolicy: Fail}
    enums: {failurePolicy: [Fail, Ignore]}
  ValidatingAdmissionPolicyStatus:
    lists:
      conditions: {map: [type]}
  MatchResources:
    atomic: true
    lists:
      excludeResourceRules: atomic
      resourceRules: atomic
    defaults: {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}}
    enums: {matchPolicy: [Equivalent, Exact]}
  ParamKind: {atomic: true}
  Variable: {atomic: true}
  TypeChecking:
    lists:
      expressionWarnings: atomic
  NamedRuleWithOperations:
    atomic: true
    lists:
      apiGroups: atomic
      apiVersions: atomic
      operations: atomic
      resourceNames: atomic
      resources: atomic
    defaults: {scope: "*"}
    enums: {scope: ["*", Cluster, Namespaced]}
