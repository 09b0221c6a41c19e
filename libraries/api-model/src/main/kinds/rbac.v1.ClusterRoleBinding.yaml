group: rbac.authorization.k8s.io
version: v1
kind: ClusterRoleBinding
plural: clusterrolebindings
singular: clusterrolebinding
scope: Cluster
storage: clusterrolebindings
strategy: ClusterRoleBindingStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Role, computed: bindingRole, description: The role that is granted}
- {name: Age, computed: age, description: Time since creation}
- {name: Users, priority: 1, computed: bindingUsers, description: Users who get the role}
- {name: Groups, priority: 1, computed: bindingGroups, description: Groups that get the role}
- {name: ServiceAccounts, priority: 1, computed: bindingServiceAccounts, description: Service accounts that get the role}
types:
  ClusterRoleBinding:
    lists:
      subjects: atomic
  RoleRef:
    atomic: true
    defaults: {apiGroup: rbac.authorization.k8s.io}
  Subject: {atomic: true}
