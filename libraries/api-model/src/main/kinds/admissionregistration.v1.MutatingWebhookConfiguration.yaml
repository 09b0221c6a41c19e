group: admissionregistration.k8s.io
version: v1
kind: MutatingWebhookConfiguration
plural: mutatingwebhookconfigurations
singular: mutatingwebhookconfiguration
categories: [api-extensions]
scope: Cluster
storage: mutatingwebhookconfigurations
strategy: WebhookConfigurationStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Webhooks, type: integer, computed: webhooks, description: Number of webhooks}
- {name: Age, computed: age, description: Time since creation}
types:
  MutatingWebhookConfiguration:
    lists:
      webhooks: {map: [name], merge: name}
  MutatingWebhook:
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
      reinvocationPolicy: Never
    enums:
      failurePolicy: [Fail, Ignore]
      matchPolicy: [Equivalent, Exact]
      sideEffects: [None, NoneOnDryRun, Some, Unknown]
      reinvocationPolicy: [IfNeeded, Never]
