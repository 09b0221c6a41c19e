group: ""
version: v1
kind: ServiceAccount
plural: serviceaccounts
singular: serviceaccount
shortNames: [sa]
scope: Namespaced
storage: serviceaccounts
strategy: ServiceAccountStrategy
showsDeleted: true
subresources:
  token: {group: authentication.k8s.io, version: v1, kind: TokenRequest, verbs: [create]}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Secrets, removed: "1.35", computed: serviceAccountSecrets, description: Number of secrets}
- {name: Age, computed: age, description: Time since creation}
types:
  ServiceAccount:
    lists:
      imagePullSecrets: atomic
      secrets: {map: [name], merge: name}
