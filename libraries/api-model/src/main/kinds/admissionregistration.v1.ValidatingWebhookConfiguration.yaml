group: admissionregistration.k8s.io
version: v1
kind: ValidatingWebhookConfiguration
plural: validatingwebhookconfigurations
singular: validatingwebhookconfiguration
categories: [api-extensions]
scope: Cluster
storage: validatingwebhookconfigurations
strategy: WebhookConfigurationStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Webhooks, type: integer, computed: webhooks, description: Number of webhooks}
- {name: Age, computed: age, description: Time since creation}
types:
  ValidatingWebhookConfiguration:
    lists:
      webhooks: {map: [name], merge: name}
  ValidatingWebhook:
    lists:
      admissionReviewVersions: atomic
      matchConditions: {map: [name], merge: name}
      rules: atomic
    defaults:
      failurePolicy: Fail
      matchPolicy: Equivalent
      namespaceSelector: {}
      objectSelector: {}
      timeoutSeconds: 10
    enums:
      failurePolicy: [Fail, Ignore]
      matchPolicy: [Equivalent, Exact]
      sideEffects: [None, NoneOnDryRun, Some, Unknown]
  RuleWithOperations:
    lists:
      apiGroups: atomic
      apiVersions: atomic
      operations: atomic
      resources: atomic
    defaults: {scope: "*"}
    enums: {scope: ["*", Cluster, Namespaced]}
  ServiceReference:
    defaults: {port: 443}
