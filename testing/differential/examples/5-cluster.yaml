ConfigMap/metadata:
  only: [/metadata]
  object:
    metadata:
      ownerReferences: [{apiVersion: v1, kind: A, name: a, uid: a, controller: true}]
  related:
  - /metadata/finalizers: [[orphan, foregroundDeletion]]
  - /metadata/ownerReferences/0/apiVersion: [a/b/c, a/]

ConfigMap/plain:
  object: {data: {a: a}, binaryData: {c: Yw==}}
  related:
  - /data: [{c: c}, {..a: a}]

ConfigMap/immutable:
  object: {immutable: true, data: {a: a}}

Secret/plain:
  object: {data: {a: YQ==}}
  related:
  - /type: [kubernetes.io/service-account-token, kubernetes.io/dockercfg, kubernetes.io/dockerconfigjson, kubernetes.io/basic-auth, kubernetes.io/ssh-auth, kubernetes.io/tls]
    /stringData: [{.dockercfg: "{}", .dockerconfigjson: "{}", username: "", ssh-privatekey: a, tls.crt: "", tls.key: ""}, {.dockercfg: a, .dockerconfigjson: "[]", ssh-privatekey: "", tls.crt: a}]

Secret/immutable:
  object: {immutable: true, data: {a: YQ==}}

ServiceAccount/plain:
  object: {}
  related:
  - /metadata/annotations: [{kubernetes.io/enforce-mountable-secrets: "true"}]

TokenRequest/plain:
  apiVersion: authentication.k8s.io/v1
  createOnly: true
  path: /api/v1/namespaces/NAMESPACE/serviceaccounts/default/token
  only: [/spec]
  object: {metadata: {name: default}, spec: {}}

Namespace/plain:
  object: {}
  status: {phase: Active}
  subresources: {finalize: /spec}

Node/plain:
  object:
    spec: {podCIDR: 10.244.0.0/24, providerID: a, taints: [{key: a, value: a, effect: NoSchedule}]}
  status:
    capacity: {cpu: 1}
    addresses: [{type: InternalIP, address: 10.0.0.1}]
    conditions: [{type: Ready, status: "True"}]
  related:
  - /spec/podCIDRs: [[10.244.0.0/24, "fd00::/64"], [10.244.0.0/24, 10.244.1.0/24], [10.244.0.1/24]]
    /spec/podCIDR: [""]

LimitRange/plain:
  object:
    spec:
      limits:
      - {type: Container, max: {cpu: 3}, min: {cpu: 1}, default: {cpu: 2}, defaultRequest: {cpu: 1}, maxLimitRequestRatio: {cpu: 2}}
      - {type: PersistentVolumeClaim, max: {storage: 1Gi}}
  related:
  - /spec/limits/0/type: [Pod, PersistentVolumeClaim]

ResourceQuota/plain:
  object:
    spec:
      hard: {pods: 1}
      scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a]}]}
  status: {hard: {pods: 1}, used: {pods: 0}}
  related:
  - /spec/scopes: [[BestEffort], [Terminating, NotTerminating], [BestEffort, NotBestEffort], [VolumeAttributesClass]]
    /spec/hard: [{cpu: 1}, {count/pods: 500m}, {requests.storage: 1}, {requests.example.com/gpu: 500m}, {services: 1}, {memory: 1500m}]
    /spec/scopeSelector: [null]

Event/core:
  object:
    involvedObject: {kind: Pod, name: a, namespace: event-core}
    reason: A
    message: a
  related:
  - /eventTime: ["2020-01-01T00:00:00.000000Z"]
    /involvedObject/namespace: [""]

Event/events:
  apiVersion: events.k8s.io/v1
  object:
    eventTime: "2020-01-01T00:00:00.000000Z"
    regarding: {kind: Pod, name: a, namespace: event-events}
    reportingController: a
    reportingInstance: a
    action: A
    reason: A
    type: Normal

Lease/plain:
  apiVersion: coordination.k8s.io/v1
  object: {spec: {holderIdentity: a}}

PriorityClass/plain:
  apiVersion: scheduling.k8s.io/v1
  object: {value: 5}
  related:
  - /metadata/name: [system-a]
    /value: [2000000000]

RuntimeClass/plain:
  apiVersion: node.k8s.io/v1
  object: {handler: a}

CertificateSigningRequest/pending:
  apiVersion: certificates.k8s.io/v1
  object:
    spec:
      signerName: example.com/a
      usages: [client auth]
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIR01HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCRzA2OU4wMXhQYTRqZXlRZjY4RTNYeUE1WGEvb1VsZldxQ2hVRE4rSEpIdXdFZXlaUzlPRmNEUUZkUkFwQzJaCk9ZdGw2Z3JWMnRScDI3QVRrdUovN1lHZ0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQU85OU12RzhYNzg0MUYKc2ZyVC9GcU0xMWJDbkRhRVYrSHRXWGE1cjQveURBSWhBS1gxRmhEdDEzV0ZsUm1hdC85SEw3NUJxZ3BTbXlHSwpyeUFsNTFGZzhiSWkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
  status: {}
  subresources: {approval: /status}
  related:
  - /spec/signerName: [kubernetes.io/legacy-unknown, a/b, example.com/a/b]
  - /status/conditions:
    - [{type: Approved, status: "True"}]
    - [{type: Approved, status: "False"}]
    - [{type: Approved, status: "True"}, {type: Denied, status: "True"}]
    - [{type: Failed, status: "True"}]

Role/plain:
  apiVersion: rbac.authorization.k8s.io/v1
  object: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}

ClusterRole/plain:
  apiVersion: rbac.authorization.k8s.io/v1
  object: {rules: [{nonResourceURLs: [/a], verbs: [get]}]}

RoleBinding/plain:
  apiVersion: rbac.authorization.k8s.io/v1
  object: {roleRef: {kind: Role, name: a}, subjects: [{kind: ServiceAccount, name: a}, {kind: User, name: a}]}

ClusterRoleBinding/plain:
  apiVersion: rbac.authorization.k8s.io/v1
  object: {roleRef: {kind: ClusterRole, name: a}, subjects: [{kind: ServiceAccount, name: a, namespace: a}, {kind: Group, name: a}]}

TokenReview/plain:
  apiVersion: authentication.k8s.io/v1
  createOnly: true
  object: {spec: {token: a}}

SelfSubjectReview/plain:
  apiVersion: authentication.k8s.io/v1
  createOnly: true
  object: {}

SubjectAccessReview/plain:
  apiVersion: authorization.k8s.io/v1
  createOnly: true
  object: {metadata: {name: ""}, spec: {user: a, resourceAttributes: {verb: get, resource: pods}}}

LocalSubjectAccessReview/plain:
  apiVersion: authorization.k8s.io/v1
  createOnly: true
  object: {metadata: {name: ""}, spec: {user: a, resourceAttributes: {namespace: localsubjectaccessreview-plain, verb: get, resource: pods}}}

SelfSubjectAccessReview/plain:
  apiVersion: authorization.k8s.io/v1
  createOnly: true
  object: {metadata: {name: ""}, spec: {nonResourceAttributes: {verb: get, path: /a}}}

SelfSubjectRulesReview/plain:
  apiVersion: authorization.k8s.io/v1
  createOnly: true
  only: [/spec]
  object: {metadata: {name: ""}, spec: {namespace: a}}
