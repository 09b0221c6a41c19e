group: apiextensions.k8s.io
version: v1
kind: CustomResourceDefinition
plural: customresourcedefinitions
singular: customresourcedefinition
shortNames: [crd, crds]
categories: [api-extensions]
scope: Cluster
storage: apiextensions.k8s.io/customresourcedefinitions
strategy: CrdStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Scope, since: "1.37", path: .spec.scope, description: Cluster or Namespaced}
- {name: Versions, since: "1.37", computed: crdVersions, description: The served versions}
- {name: Created At, type: date, computed: createdAt, description: Time of creation}
- {name: Group, since: "1.37", priority: 1, path: .spec.group, description: The API group}
- {name: Kind, since: "1.37", priority: 1, path: .spec.names.kind, description: The kind of the custom resources}
- {name: ShortNames, since: "1.37", priority: 1, computed: crdShortNames, description: The short names}
- {name: Established, since: "1.37", priority: 1, type: boolean, computed: crdEstablished, description: Whether the custom resources are served}
types:
  CustomResourceDefinitionSpec:
    lists:
      versions: atomic
  CustomResourceDefinitionStatus:
    lists:
      conditions: {map: [type]}
      storedVersions: atomic
  CustomResourceDefinitionNames:
    lists:
      categories: atomic
      shortNames: atomic
  CustomResourceDefinitionVersion:
    lists:
      additionalPrinterColumns: atomic
      selectableFields: atomic
  CustomResourceSubresources:
    refs: {status: CustomResourceSubresourceStatus}
  CustomResourceSubresourceStatus:
    schema:
      description: "Enables the status subresource. It has no fields."
      type: object
  JSONSchemaProps:
    lists:
      allOf: atomic
      anyOf: atomic
      enum: atomic
      oneOf: atomic
      required: atomic
      x-kubernetes-list-map-keys: atomic
      x-kubernetes-validations: {map: [rule], merge: rule}
  WebhookConversion:
    lists:
      conversionReviewVersions: atomic
