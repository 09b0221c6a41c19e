group: rbac.authorization.k8s.io
version: v1
kind: RoleBinding
plural: rolebindings
singular: rolebinding
scope: Namespaced
storage: rolebindings
strategy: RoleBindingStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Role, computed: bindingRole, description: The role that is granted}
- {name: Age, computed: age, description: Time since creation}
- {name: Users, priority: 1, computed: bindingUsers, description: Users who get the role}
- {name: Groups, priority: 1, computed: bindingGroups, description: Groups that get the role}
- {name: ServiceAccounts, priority: 1, computed: bindingServiceAccounts, description: Service accounts that get the role}
types:
  RoleBinding:
    lists:
      subjects: atomic
