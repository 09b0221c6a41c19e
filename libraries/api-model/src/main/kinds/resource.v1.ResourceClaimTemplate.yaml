group: resource.k8s.io
version: v1
kind: ResourceClaimTemplate
plural: resourceclaimtemplates
showsDeleted: true
singular: resourceclaimtemplate
scope: Namespaced
storage: resourceclaimtemplates
strategy: ResourceClaimTemplateStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Age, computed: age, description: Time since creation}
