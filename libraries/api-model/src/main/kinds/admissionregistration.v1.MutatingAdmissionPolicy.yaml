group: admissionregistration.k8s.io
version: v1
kind: MutatingAdmissionPolicy
plural: mutatingadmissionpolicies
singular: mutatingadmissionpolicy
categories: [api-extensions]
scope: Cluster
storage: mutatingadmissionpolicies
strategy: MutatingPolicyStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Mutations, type: integer, computed: policyMutations, description: Number of changes}
- {name: ParamKind, computed: policyParameters, description: Kind of the objects with its parameters}
- {name: Age, computed: age, description: Time since creation}
types:
  MutatingAdmissionPolicySpec:
    lists:
      matchConditions: {map: [name], merge: name}
      mutations: atomic
      variables: atomic
    defaults: {failurePolicy: Fail}
    enums: {failurePolicy: [Fail, Ignore], reinvocationPolicy: [IfNeeded, Never]}
  Mutation:
    enums: {patchType: [ApplyConfiguration, JSONPatch]}
