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
- {name: Created At, type: date, computed: createdAt, description: Time of creation}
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
