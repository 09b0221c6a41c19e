group: ""
version: v1
kind: Binding
plural: bindings
singular: binding
scope: Namespaced
verbs: [create]
strategy: BindingStrategy
