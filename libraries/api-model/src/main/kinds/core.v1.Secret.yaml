group: ""
version: v1
kind: Secret
plural: secrets
singular: secret
scope: Namespaced
storage: secrets
strategy: SecretStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Type, path: .type, description: What the data is for}
- {name: Data, computed: secretData, description: Number of entries}
- {name: Age, computed: age, description: Time since creation}
selectableFields:
- {label: type}
types:
  Secret:
    defaults: {type: Opaque}
