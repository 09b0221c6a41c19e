group: ""
version: v1
kind: ConfigMap
plural: configmaps
singular: configmap
shortNames: [cm]
scope: Namespaced
storage: configmaps
strategy: ConfigMapStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Data, computed: configMapData, description: Number of entries}
- {name: Age, computed: age, description: Time since creation}
