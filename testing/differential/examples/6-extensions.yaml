ValidatingWebhookConfiguration/plain:
  apiVersion: admissionregistration.k8s.io/v1
  object:
    webhooks:
    - name: a.example.com
      clientConfig: {url: "https://example.com/a"}
      rules: [&rule {apiGroups: [example.com], apiVersions: [v1], resources: [as], operations: [CREATE]}]
      matchConditions: [&condition {name: a, expression: "true"}]
      sideEffects: None
      admissionReviewVersions: [v1]
  related:
  - /webhooks/0/clientConfig/url: ["http://example.com", "https://u@example.com/?a#b", "https://"]
  - /webhooks/0/rules/0/resources: [["*", as], ["*/*", as], [as/*, as/b], ["*/b", as/b]]
    /webhooks/0/rules/0/apiGroups: [["*", a]]
    /webhooks/0/rules/0/operations: [["*", CREATE]]

MutatingWebhookConfiguration/plain:
  apiVersion: admissionregistration.k8s.io/v1
  object:
    webhooks:
    - name: a.example.com
      clientConfig: {service: {namespace: a, name: a, path: /a}}
      rules: [*rule]
      sideEffects: None
      admissionReviewVersions: [v1]

ValidatingAdmissionPolicy/plain:
  apiVersion: admissionregistration.k8s.io/v1
  object:
    spec:
      paramKind: {apiVersion: v1, kind: ConfigMap}
      matchConstraints: {resourceRules: [*rule]}
      matchConditions: [*condition]
      variables: [{name: a, expression: "1"}]
      validations: [{expression: "true"}]
      auditAnnotations: [{key: a, valueExpression: "'a'"}]
  status: {typeChecking: {expressionWarnings: [{fieldRef: spec.a, warning: a}]}}

ValidatingAdmissionPolicyBinding/plain:
  apiVersion: admissionregistration.k8s.io/v1
  object:
    spec: {policyName: a, validationActions: [Deny], paramRef: {name: a, parameterNotFoundAction: Allow}, matchResources: {}}
  related:
  - /spec/validationActions: [[Deny, Warn]]

CustomResourceDefinition/plain:
  apiVersion: apiextensions.k8s.io/v1
  object:
    metadata: {name: widgets.generated.example.com}
    spec:
      group: generated.example.com
      scope: Namespaced
      names: {plural: widgets, kind: Widget}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object, properties: {spec: {type: integer}}}
  createOnly: true

APIService/plain:
  apiVersion: apiregistration.k8s.io/v1
  createOnly: true
  object:
    metadata: {name: v1.aggregated.example.com}
    spec: {group: aggregated.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: a, name: a}}

FlowSchema/plain:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  createOnly: true
  object:
    spec:
      priorityLevelConfiguration: {name: a}
      rules:
      - subjects: [{kind: User, user: {name: a}}, {kind: Group, group: {name: a}}, {kind: ServiceAccount, serviceAccount: {namespace: a, name: a}}]
        resourceRules: [{verbs: [get], apiGroups: [a], resources: [a], namespaces: [a]}]
        nonResourceRules: [{verbs: [get], nonResourceURLs: [/a]}]
  related:
  - /metadata/name: [exempt, catch-all]

PriorityLevelConfiguration/plain:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  object:
    spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4, queueLengthLimit: 5}}}}
  status: {conditions: [{type: A, status: "True"}]}
  related:
  - /metadata/name: [exempt, catch-all]
