group: rbac.authorization.k8s.io
version: v1
kind: Role
plural: roles
singular: role
scope: Namespaced
storage: roles
strategy: RoleStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Created At, type: date, path: .metadata.creationTimestamp, description: Time of creation}
types:
  Role:
    lists:
      rules: atomic
