apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 50%}
status: {disruptionsAllowed: 2}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
status: {hard: {requests.cpu: '4', pods: '10', limits.memory: 8Gi}, used: {requests.cpu: 500m, pods: '3', limits.memory: 1Gi}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: small, creationTimestamp: '2026-01-01T00:00:00Z'}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: kata}
handler: kata-qemu
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: w}
webhooks: [{name: a.example.com}, {name: b.example.com}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: p}
spec: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: 'true'}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: b}
spec: {policyName: p, paramRef: {namespace: default, name: settings}}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: r, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {signerName: kubernetes.io/kube-apiserver-client, username: ann, expirationSeconds: 86400}
status: {certificate: AA==, conditions: [{type: Approved, status: 'True'}]}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: f}
spec: {priorityLevelConfiguration: {name: l}, matchingPrecedence: 9000, distinguisherMethod: {type: ByUser}}
status: {conditions: [{type: Dangling, status: 'False'}]}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: l}
spec: {type: Limited, limited: {nominalConcurrencyShares: 30, limitResponse: {type: Queue, queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: gpu}
status: {allocation: {}, reservedFor: [{resource: pods, name: p, uid: u}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: s}
spec: {nodeName: n1, driver: gpu.example.com, pool: {name: n1}}
