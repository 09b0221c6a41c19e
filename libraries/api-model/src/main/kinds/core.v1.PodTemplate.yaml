group: ""
version: v1
kind: PodTemplate
plural: podtemplates
singular: podtemplate
scope: Namespaced
storage: podtemplates
showsDeleted: true
strategy: PodTemplateStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Containers, computed: containerNames, description: Names of the containers}
- {name: Images, computed: containerImages, description: Images of the containers}
- {name: Pod Labels, computed: templateLabels, description: Labels of the pods}
