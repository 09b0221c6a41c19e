# Valid objects whose fields are changed one by one; answers.tsv has upstream's responses.
# An object is identified by its kind and name.
apiVersion: v1
kind: PersistentVolume
metadata: {name: csi}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  storageClassName: fast
  volumeAttributesClassName: gold
  mountOptions: [ro]
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: default, name: data}
  csi:
    driver: example.com
    volumeHandle: one
    fsType: ext4
    volumeAttributes: {a: b}
    controllerPublishSecretRef: {namespace: default, name: a}
    nodeStageSecretRef: {namespace: default, name: b}
    nodePublishSecretRef: {namespace: default, name: c}
    controllerExpandSecretRef: {namespace: default, name: d}
    nodeExpandSecretRef: {namespace: default, name: e}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce, ReadOnlyMany]
  local: {path: /data, fsType: ext4}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: zone, operator: In, values: [a]}, {key: disk, operator: Exists}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: host}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data, type: Directory}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: root-of-host}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /}, persistentVolumeReclaimPolicy: Retain}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: nfs}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], nfs: {server: example.com, path: /data, readOnly: true}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: iscsi}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  iscsi:
    targetPortal: 10.0.0.1:3260
    iqn: iqn.2001-04.com.example:storage.disk1
    lun: 0
    initiatorName: iqn.2001-04.com.example:node
    chapAuthSession: true
    secretRef: {name: chap, namespace: default}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fibre}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], fc: {targetWWNs: [500a0982991b8dc5], lun: 2}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast
  volumeMode: Filesystem
  volumeName: csi
  volumeAttributesClassName: gold
  selector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: In, values: [b]}]}
  resources: {requests: {storage: 1Gi}, limits: {storage: 2Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: copy}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  dataSource: {kind: PersistentVolumeClaim, name: data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: restored}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: one}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: example.com/fast
parameters: {type: ssd}
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
mountOptions: [ro]
allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: example.com}
spec:
  attachRequired: true
  fsGroupPolicy: File
  podInfoOnMount: true
  requiresRepublish: true
  seLinuxMount: true
  storageCapacity: true
  nodeAllocatableUpdatePeriodSeconds: 60
  volumeLifecycleModes: [Persistent, Ephemeral]
  tokenRequests: [{audience: a, expirationSeconds: 3600}]
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: node}
spec: {drivers: [{name: example.com, nodeID: one, topologyKeys: [example.com/zone], allocatable: {count: 3}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: fast}
storageClassName: fast
capacity: 1Gi
maximumVolumeSize: 1Gi
nodeTopology: {matchLabels: {zone: a}, matchExpressions: [{key: a, operator: In, values: [b]}]}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: one}
spec: {attacher: example.com, nodeName: node, source: {persistentVolumeName: csi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: inline}
spec:
  attacher: example.com
  nodeName: node
  source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: {driver: example.com, volumeHandle: one}}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: gold}
driverName: example.com
parameters: {iops: '100'}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: robots}
spec:
  matchingPrecedence: 900
  priorityLevelConfiguration: {name: global-default}
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects:
    - {kind: User, user: {name: nobody}}
    - {kind: Group, group: {name: nobodies}}
    - {kind: ServiceAccount, serviceAccount: {namespace: default, name: robot}}
    nonResourceRules: [{verbs: [get], nonResourceURLs: [/healthz, /metrics/*]}]
    resourceRules: [{verbs: [get, list], apiGroups: ['', apps], resources: [pods], namespaces: [default, kube-system]}]
  - subjects: [{kind: ServiceAccount, serviceAccount: {namespace: default, name: '*'}}]
    resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true}]
    nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: queued}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 10
    lendablePercent: 50
    borrowingLimitPercent: 50
    limitResponse: {type: Queue, queuing: {queues: 64, handSize: 6, queueLengthLimit: 50}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: rejected}
spec: {type: Limited, limited: {limitResponse: {type: Reject}}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: more}
spec: {cidrs: [192.0.2.0/24, '2001:db8::/64']}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 192.0.2.9}
spec: {parentRef: {group: example.com, resource: gateways, name: one, namespace: default}}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandboxed}
handler: runsc
overhead: {podFixed: {cpu: 100m}}
scheduling: {nodeSelector: {a: b}, tolerations: [{key: a, operator: Equal, value: b, effect: NoSchedule}]}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
preemptionPolicy: Never
description: text
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader}
spec: {holderIdentity: me, leaseDurationSeconds: 15, leaseTransitions: 1}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: web}
addressType: IPv4
endpoints:
- addresses: [10.1.2.3]
  conditions: {ready: true}
  hostname: one
  nodeName: node
  zone: a
  hints: {forZones: [{name: a}]}
  targetRef: {kind: Pod, namespace: default, name: one}
ports: [{name: http, port: 80, protocol: TCP, appProtocol: example.com/http}]
---
apiVersion: v1
kind: Endpoints
metadata: {name: web}
subsets: [{addresses: [{ip: 10.1.2.3, hostname: one, nodeName: node}], ports: [{name: http, port: 80, protocol: TCP}]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [''], resources: [pods], resourceNames: [one], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}
rules: [{nonResourceURLs: [/metrics], verbs: [get]}, {apiGroups: [''], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: User, name: nobody}
- {kind: ServiceAccount, namespace: default, name: robot}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: nobodies}
- {kind: ServiceAccount, namespace: default, name: robot}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: example.com}
spec:
  selectors: [{cel: {expression: 'device.driver == "example.com"'}}]
  config: [{opaque: {driver: example.com, parameters: {a: b}}}]
  extendedResourceName: example.com/gpu
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: devices}
spec:
  devices:
    requests:
    - name: one
      exactly:
        deviceClassName: example.com
        allocationMode: ExactCount
        count: 2
        selectors: [{cel: {expression: 'device.driver == "example.com"'}}]
    - name: two
      firstAvailable: [{name: a, deviceClassName: example.com}, {name: b, deviceClassName: example.com, count: 2}]
    constraints: [{requests: [one], matchAttribute: example.com/model}]
    config: [{requests: [one], opaque: {driver: example.com, parameters: {a: b}}}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: devices}
spec: {metadata: {labels: {a: b}}, spec: {devices: {requests: [{name: one, exactly: {deviceClassName: example.com}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: one}
spec:
  driver: example.com
  nodeName: node
  pool: {name: pool, generation: 1, resourceSliceCount: 1}
  devices:
  - name: one
    attributes: {model: {string: a}, example.com/size: {int: 3}, new: {bool: true}, release: {version: 1.2.3}}
    capacity: {memory: {value: 1Gi}}
  - {name: two}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, labels: {a: b}, annotations: {a: b}, finalizers: [example.com/a]}
data: {a: b}
binaryData: {c: ZA==}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
type: kubernetes.io/basic-auth
stringData: {username: a, password: b}
---
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{}'}
---
apiVersion: v1
kind: Secret
metadata: {name: certificate}
type: kubernetes.io/tls
stringData: {tls.crt: a, tls.key: b}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
secrets: [{name: one}]
imagePullSecrets: [{name: one}]
automountServiceAccountToken: false
---
apiVersion: v1
kind: Namespace
metadata: {name: team, labels: {a: b}}
---
apiVersion: v1
kind: Node
metadata: {name: node, labels: {a: b}}
spec:
  podCIDR: 10.9.0.0/24
  podCIDRs: [10.9.0.0/24]
  providerID: example://one
  taints: [{key: a, value: b, effect: NoSchedule}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: limits}
spec:
  hard: {pods: 3, requests.cpu: 1}
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: best-effort}
spec: {hard: {pods: 3}, scopes: [BestEffort]}
---
apiVersion: v1
kind: Event
metadata: {name: one}
involvedObject: {apiVersion: v1, kind: ConfigMap, name: settings, namespace: default}
message: text
reason: Test
type: Normal
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: two}
eventTime: '2026-01-01T00:00:00.000000Z'
reportingController: example.com/test
reportingInstance: one
action: Do
reason: Test
type: Normal
note: text
regarding: {apiVersion: v1, kind: ConfigMap, name: settings, namespace: default}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: one}
spec:
  signerName: example.com/none
  expirationSeconds: 3600
  usages: [digital signature]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIUU1IZ0NBUUF3RmpFVU1CSUdBMVVFQXd3TFkyOXVabTl5YldGdVkyVXdXVEFUQmdjcWhrak9QUUlCQmdncQpoa2pPUFFNQkJ3TkNBQVNvVURMdXgxdFhHV0hxTWFXNnZnVGRJaDJqK0JYWms5NlZnSU1wbytnTmwwWnVxQWNWCkZHclZJczZ6eWxGTzVwQlFESjZqQTR1VXBwRGRMQ0hmN2xneW9BQXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWcKT2dyZ21QeFNLMWJBQjd6Nk9rbERQR1lYWFFlYXIvSGhDZ2F4ZUpFVHlwd0NJUURBclhyNmZWbTdWSFd3WDJGSwp2TWk3L0VTNTlYc2pxMVdxMDVGdGt4VnRSUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: checks}
webhooks:
- name: checks.example.com
  clientConfig: {service: {namespace: default, name: checks, path: /check, port: 443}}
  sideEffects: None
  failurePolicy: Ignore
  matchPolicy: Equivalent
  timeoutSeconds: 5
  admissionReviewVersions: [v1]
  namespaceSelector: {matchLabels: {a: b}}
  objectSelector: {matchLabels: {a: b}}
  matchConditions: [{name: some, expression: 'true'}]
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings], scope: Namespaced}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: changes}
webhooks:
- name: changes.example.com
  clientConfig: {url: 'https://example.invalid/'}
  sideEffects: None
  reinvocationPolicy: IfNeeded
  admissionReviewVersions: [v1]
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: checks}
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConditions: [{name: some, expression: 'true'}]
  variables: [{name: one, expression: '1'}]
  auditAnnotations: [{key: one, valueExpression: '"a"'}]
  matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
  validations: [{expression: 'variables.one == 1', message: text, reason: Invalid}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: checks}
spec:
  policyName: checks
  validationActions: [Deny, Audit]
  paramRef: {name: settings, namespace: default, parameterNotFoundAction: Deny}
  matchResources: {namespaceSelector: {matchLabels: {a: b}}}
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
  service: {name: none, namespace: default, port: 443}
