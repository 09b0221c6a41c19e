# An object of every kind that clients can create and list.
apiVersion: v1
kind: Namespace
metadata: {name: every-kind}
---
apiVersion: v1
kind: Node
metadata: {name: every-kind}
spec: {unschedulable: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: every-kind}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: none
  csi: {driver: example.com, volumeHandle: every-kind}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: every-kind}
data: {a: b}
---
apiVersion: v1
kind: Secret
metadata: {name: every-kind}
stringData: {a: b}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: every-kind}
---
apiVersion: v1
kind: Service
metadata: {name: every-kind}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: Endpoints
# Deleting a Service also deletes the Endpoints of the same name.
metadata: {name: every-kind-without-service}
subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port: 80}]}]
---
apiVersion: v1
kind: Event
metadata: {name: every-kind.core}
involvedObject: {kind: ConfigMap, name: every-kind, namespace: NAMESPACE}
message: text
reason: Test
type: Normal
---
apiVersion: v1
kind: LimitRange
metadata: {name: every-kind}
spec: {limits: [{type: Container, max: {memory: 64Gi}}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: every-kind}
spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: every-kind}
spec: {containers: [{name: main, image: nginx}]}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: every-kind}
template: {metadata: {labels: {app: every-kind}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: every-kind}
spec:
  replicas: 1
  selector: {app: controller}
  template: {metadata: {labels: {app: controller}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: every-kind}
spec: {hard: {services: 1000}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: every-kind}
spec:
  reinvocationPolicy: Never
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]}
  mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{}'}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: every-kind}
spec: {policyName: every-kind}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: every-kind}
webhooks:
- name: every.example.com
  clientConfig: {url: 'https://example.invalid/'}
  sideEffects: None
  admissionReviewVersions: [v1]
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: every-kind}
webhooks:
- name: every.example.com
  clientConfig: {url: 'https://example.invalid/'}
  sideEffects: None
  admissionReviewVersions: [v1]
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: every-kind}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]}
  validations: [{expression: 'true'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: every-kind}
spec: {policyName: every-kind, validationActions: [Deny]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: everythings.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Everything, plural: everythings}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: every-kind}
revision: 1
data: {a: b}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: every-kind}
spec:
  selector: {matchLabels: {app: daemon}}
  template: {metadata: {labels: {app: daemon}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: every-kind}
spec:
  selector: {matchLabels: {app: deployment}}
  template: {metadata: {labels: {app: deployment}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: every-kind}
spec:
  selector: {matchLabels: {app: set}}
  template: {metadata: {labels: {app: set}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: every-kind}
spec:
  serviceName: every-kind
  selector: {matchLabels: {app: stateful}}
  template: {metadata: {labels: {app: stateful}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: every-kind}
spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: every-kind}
spec:
  schedule: '0 0 1 1 *'
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: nginx}]}}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: every-kind}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: nginx}]}}}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: every-kind}
spec:
  signerName: example.com/none
  usages: [digital signature]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIUU1IZ0NBUUF3RmpFVU1CSUdBMVVFQXd3TFkyOXVabTl5YldGdVkyVXdXVEFUQmdjcWhrak9QUUlCQmdncQpoa2pPUFFNQkJ3TkNBQVNvVURMdXgxdFhHV0hxTWFXNnZnVGRJaDJqK0JYWms5NlZnSU1wbytnTmwwWnVxQWNWCkZHclZJczZ6eWxGTzVwQlFESjZqQTR1VXBwRGRMQ0hmN2xneW9BQXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWcKT2dyZ21QeFNLMWJBQjd6Nk9rbERQR1lYWFFlYXIvSGhDZ2F4ZUpFVHlwd0NJUURBclhyNmZWbTdWSFd3WDJGSwp2TWk3L0VTNTlYc2pxMVdxMDVGdGt4VnRSUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: every-kind}
spec: {holderIdentity: nobody}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: every-kind}
addressType: IPv4
endpoints: [{addresses: [10.1.2.3]}]
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: every-kind.events}
eventTime: '2026-01-01T00:00:00.000000Z'
reportingController: example.com/test
reportingInstance: one
action: Do
reason: Test
type: Normal
note: text
regarding: {kind: ConfigMap, name: every-kind, namespace: NAMESPACE}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: every-kind}
spec:
  matchingPrecedence: 9000
  priorityLevelConfiguration: {name: global-default}
  rules:
  - subjects: [{kind: User, user: {name: nobody}}]
    nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: every-kind}
spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: every-kind}
spec: {controller: example.com/none}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: every-kind}
spec: {ingressClassName: every-kind, defaultBackend: {service: {name: none, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 192.0.2.9}
spec: {parentRef: {resource: services, name: every-kind, namespace: NAMESPACE}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: every-kind}
spec: {podSelector: {matchLabels: {app: none}}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: every-kind}
spec: {cidrs: [192.0.2.0/24]}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: every-kind}
handler: none
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: every-kind}
spec: {minAvailable: 1, selector: {matchLabels: {app: none}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: every-kind}
rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: every-kind}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: every-kind}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: nobody}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: every-kind}
rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: every-kind}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: every-kind}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: nobody}]
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: every-kind}
spec: {selectors: [{cel: {expression: 'device.driver == "example.com"'}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: every-kind}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: every-kind}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: every-kind}
spec: {spec: {devices: {requests: [{name: one, exactly: {deviceClassName: every-kind}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: every-kind}
spec: {driver: example.com, nodeName: none, pool: {name: pool, generation: 1, resourceSliceCount: 1}, devices: [{name: one}]}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: every-kind}
value: 7
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: every-kind}
spec: {attachRequired: false}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: every-kind}
spec: {drivers: []}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: every-kind}
storageClassName: none
capacity: 1Gi
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: every-kind}
provisioner: example.com/none
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: every-kind}
spec: {attacher: none.example.com, nodeName: none, source: {persistentVolumeName: none}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: every-kind}
driverName: example.com
parameters: {iops: '100'}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.every-kind.example.com}
spec:
  group: every-kind.example.com
  version: v1
  groupPriorityMinimum: 1
  versionPriority: 1
  insecureSkipTLSVerify: true
  service: {name: none, namespace: default}
---
apiVersion: certificates.k8s.io/v1
kind: ClusterTrustBundle
metadata: {name: every}
spec:
  trustBundle: |
    -----BEGIN CERTIFICATE-----
    MIIBOjCB7aADAgECAhQ+vzA3e/o7XTv6sGRzdzUc/RzvDjAFBgMrZXAwEjEQMA4G
    A1UEAwwHZXhhbXBsZTAgFw0yNjEyMjcxMzU3MDVaGA8yMTI2MTIwMzEzNTcwNVow
    EjEQMA4GA1UEAwwHZXhhbXBsZTAqMAUGAytlcAMhAJyqVoetW3A4WXOJaPKiSnDM
    CBZwjW3RbFKsKNt50uF1o1MwUTAdBgNVHQ4EFgQU6IGb0sctnZhkSzJluDrvrAbD
    DKcwHwYDVR0jBBgwFoAU6IGb0sctnZhkSzJluDrvrAbDDKcwDwYDVR0TAQH/BAUw
    AwEB/zAFBgMrZXADQQB0Le4IOF+9otZS8QCodREefKxNFwo1pxFOWRp/LXqfXDHl
    T6w/h0GfZmIwItk+sgtCkZPbRocyQPtJCCavgo0P
    -----END CERTIFICATE-----
---
apiVersion: certificates.k8s.io/v1
kind: PodCertificateRequest
metadata: {name: every}
spec:
  signerName: example.com/signer
  podName: every
  podUID: "1"
  serviceAccountName: default
  serviceAccountUID: "2"
  nodeName: node-1
  nodeUID: "3"
  stubPKCS10Request: MIGLMD8CAQAwDDEKMAgGA1UEAwwBeDAqMAUGAytlcAMhAJyqVoetW3A4WXOJaPKiSnDMCBZwjW3RbFKsKNt50uF1oAAwBQYDK2VwA0EAeVHlXPOMrpNai+SeIE8iM2aDDgKHe0A8fYOTCjzCa6DZHhBsCqLlL6/KNGV8PiWT0qVOnPR/q87J5h+uelB+BQ==
---
apiVersion: resource.k8s.io/v1
kind: DeviceTaintRule
metadata: {name: every}
spec:
  taint: {key: example.com/unhealthy, effect: NoSchedule}
---
apiVersion: storagemigration.k8s.io/v1
kind: StorageVersionMigration
metadata: {name: every}
spec:
  resource: {group: "", resource: limitranges}
