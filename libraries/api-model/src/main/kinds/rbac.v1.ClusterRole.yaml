group: rbac.authorization.k8s.io
version: v1
kind: ClusterRole
plural: clusterroles
singular: clusterrole
scope: Cluster
storage: clusterroles
strategy: ClusterRoleStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Created At, type: date, path: .metadata.creationTimestamp, description: Time of creation}
types:
  ClusterRole:
    lists:
      rules: atomic
  AggregationRule:
    lists:
      clusterRoleSelectors: atomic
  PolicyRule:
    lists:
      apiGroups: atomic
      nonResourceURLs: atomic
      resourceNames: atomic
      resources: atomic
      verbs: atomic
