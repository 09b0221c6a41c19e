# template
{metadata: {labels: {app: odd}}, spec: {restartPolicy: Always, terminationGracePeriodSeconds: 1, securityContext: {runAsUser: 1, fsGroup: 2, supplementalGroups: [3], sysctls: [{name: net.ipv4.tcp_syncookies, value: '1'}]}, hostAliases: [{ip: 1.2.3.4, hostnames: [a]}], dnsPolicy: ClusterFirst, dnsConfig: {nameservers: [1.1.1.1], searches: [a.b], options: [{name: ndots, value: '2'}]}, nodeSelector: {disk: ssd}, imagePullSecrets: [{name: s}], readinessGates: [{conditionType: www.example.com/x}], tolerations: [{key: a, operator: Equal, value: b, effect: NoSchedule}, {operator: Exists}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}], volumes: [{name: v, emptyDir: {sizeLimit: 1Mi, medium: ''}}, {name: w, configMap: {name: nope, optional: true, items: [{key: a, path: b, mode: 256}]}}, {name: d, downwardAPI: {items: [{path: x, fieldRef: {fieldPath: metadata.name}}]}}, {name: j, projected: {sources: [{secret: {name: q, optional: true}}, {serviceAccountToken: {path: t, expirationSeconds: 600}}]}}], initContainers: [{name: i, image: 'kaptan.dev/hello:1', restartPolicy: Always, ports: [{containerPort: 81}], resources: {requests: {cpu: 1m}}}], containers: [{name: c, image: 'kaptan.dev/hello:1', command: [x], args: [$(A)], workingDir: /, env: [{name: A, value: b}, {name: B, valueFrom: {fieldRef: {fieldPath: status.podIP}}}, {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: '1'}}}], envFrom: [{prefix: p, configMapRef: {name: m, optional: true}}], ports: [{containerPort: 80, protocol: TCP, name: http}], volumeMounts: [{name: v, mountPath: /v, subPath: a}], livenessProbe: {httpGet: {path: /, port: 80, httpHeaders: [{name: a, value: b}]}, periodSeconds: 1}, readinessProbe: {tcpSocket: {port: http}}, startupProbe: {exec: {command: ['true']}}, lifecycle: {preStop: {sleep: {seconds: 1}}, postStart: {exec: {command: ['true']}}}, securityContext: {capabilities: {add: [NET_ADMIN], drop: [ALL]}, readOnlyRootFilesystem: true}, resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {cpu: 100m}}}], affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}], matchFields: [{key: metadata.name, operator: In, values: [good]}]}]}, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: m, operator: Gt, values: ['1']}]}}]}, podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [odd], namespaceSelector: {matchLabels: {a: b}}, labelSelector: {matchLabels: {app: db}}}]}}}}
---
# /api/v1/namespaces/loud/pods
apiVersion: v1
kind: Pod
metadata: {labels: {app: web, tier: ''}, annotations: {a: b}, finalizers: [], ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: o, controller: true, blockOwnerDeletion: true}]}
spec:
  nodeName: node-1
  restartPolicy: Always
  terminationGracePeriodSeconds: 1
  activeDeadlineSeconds: 5
  securityContext: {runAsUser: 1, fsGroup: 2, supplementalGroups: [3], sysctls: [{name: net.ipv4.tcp_syncookies, value: '1'}]}
  hostAliases: [{ip: 1.2.3.4, hostnames: [a]}]
  dnsPolicy: ClusterFirst
  dnsConfig: {nameservers: [1.1.1.1], searches: [a.b], options: [{name: ndots, value: '2'}]}
  nodeSelector: {disk: ssd}
  imagePullSecrets: [{name: s}]
  readinessGates: [{conditionType: www.example.com/x}]
  tolerations: [{key: a, operator: Equal, value: b, effect: NoSchedule}, {operator: Exists}]
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]
  volumes: [{name: v, emptyDir: {sizeLimit: 1Mi, medium: ''}}, {name: w, configMap: {name: nope, optional: true, items: [{key: a, path: b, mode: 256}]}}, {name: d, downwardAPI: {items: [{path: x, fieldRef: {fieldPath: metadata.name}}]}}, {name: j, projected: {sources: [{secret: {name: q, optional: true}}, {serviceAccountToken: {path: t, expirationSeconds: 600}}]}}]
  initContainers: [{name: i, image: 'kaptan.dev/hello:1', restartPolicy: Always, ports: [{containerPort: 81}], resources: {requests: {cpu: 1m}}}]
  containers: [{name: c, image: 'kaptan.dev/hello:1', command: [x], args: [$(A)], workingDir: /, env: [{name: A, value: b}, {name: B, valueFrom: {fieldRef: {fieldPath: status.podIP}}}, {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: '1'}}}], envFrom: [{prefix: p, configMapRef: {name: m, optional: true}}], ports: [{containerPort: 80, protocol: TCP, name: http}], volumeMounts: [{name: v, mountPath: /v, subPath: a}], livenessProbe: {httpGet: {path: /, port: 80, httpHeaders: [{name: a, value: b}]}, periodSeconds: 1}, readinessProbe: {tcpSocket: {port: http}}, startupProbe: {exec: {command: ['true']}}, lifecycle: {preStop: {sleep: {seconds: 1}}, postStart: {exec: {command: ['true']}}}, securityContext: {capabilities: {add: [NET_ADMIN], drop: [ALL]}, readOnlyRootFilesystem: true}, resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {cpu: 100m}}}]
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}], matchFields: [{key: metadata.name, operator: In, values: [good]}]}]}, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: m, operator: Gt, values: ['1']}]}}]}, podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [odd], namespaceSelector: {matchLabels: {a: b}}, labelSelector: {matchLabels: {app: db}}}]}}
---
# /apis/apps/v1/namespaces/loud/deployments
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  replicas: 0
  paused: false
  minReadySeconds: 0
  revisionHistoryLimit: 1
  progressDeadlineSeconds: 5
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}
  selector: {matchLabels: {app: odd}, matchExpressions: [{key: app, operator: In, values: [odd]}]}
  template: TEMPLATE
---
# /apis/apps/v1/namespaces/loud/replicasets
apiVersion: apps/v1
kind: ReplicaSet
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: [], ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: m, uid: u}]}
spec:
  replicas: 0
  minReadySeconds: 0
  selector: {matchLabels: {app: odd}}
  template: TEMPLATE
---
# /api/v1/namespaces/loud/replicationcontrollers
apiVersion: v1
kind: ReplicationController
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  replicas: 0
  selector: {app: odd}
  template: TEMPLATE
---
# /api/v1/namespaces/loud/services
apiVersion: v1
kind: Service
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  type: ClusterIP
  selector: {app: web}
  ports: [{name: h, port: 80, targetPort: http, protocol: TCP, appProtocol: x}]
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}
  publishNotReadyAddresses: true
  ipFamilies: [IPv4]
  externalIPs: [1.2.3.4]
---
# /api/v1/namespaces/loud/endpoints
apiVersion: v1
kind: Endpoints
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
subsets: [{addresses: [{ip: 1.2.3.4, nodeName: m, targetRef: {kind: Pod, name: p, uid: u}}], notReadyAddresses: [{ip: 1.2.3.5}], ports: [{port: 1, name: a, protocol: TCP}]}]
---
# /apis/discovery.k8s.io/v1/namespaces/loud/endpointslices
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {labels: {kubernetes.io/service-name: canary, endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io}, annotations: {x: z}, finalizers: []}
addressType: IPv4
endpoints: [{addresses: [1.2.3.4], conditions: {ready: true}, targetRef: {kind: Pod, name: p}, zone: z, nodeName: m, hints: {forZones: [{name: z}]}}]
ports: [{name: a, port: 1, protocol: TCP}]
---
# /api/v1/nodes
apiVersion: v1
kind: Node
metadata: {labels: {kubernetes.io/hostname: odd, zone: z}, annotations: {x: z}, finalizers: []}
spec:
  podCIDR: 10.244.77.0/24
  podCIDRs: [10.244.77.0/24]
  taints: [{key: a, value: b, effect: NoExecute, timeAdded: '2026-01-01T00:00:00Z'}]
  unschedulable: true
status:
  capacity: {cpu: '4'}
  allocatable: {cpu: '4', memory: 8Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-01-01T00:00:00Z'}]
  addresses: [{type: InternalIP, address: 1.2.3.4}]
  images: [{names: [x], sizeBytes: 5}]
  nodeInfo: {kubeletVersion: v1}
---
# /api/v1/namespaces
apiVersion: v1
kind: Namespace
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  finalizers: [kubernetes]
---
# /api/v1/namespaces/loud/configmaps
apiVersion: v1
kind: ConfigMap
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: [], ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: m, uid: u}]}
data: {a: b}
binaryData: {c: AAAA}
immutable: false
---
# /api/v1/namespaces/loud/secrets
apiVersion: v1
kind: Secret
metadata: {labels: {a: b}, annotations: {kubernetes.io/service-account.name: default}, finalizers: []}
type: kubernetes.io/service-account-token
data: {a: AAAA}
stringData: {c: d}
---
# /api/v1/namespaces/loud/serviceaccounts
apiVersion: v1
kind: ServiceAccount
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
secrets: [{name: x}]
imagePullSecrets: [{name: z}]
automountServiceAccountToken: true
---
# /api/v1/namespaces/loud/events
apiVersion: v1
kind: Event
metadata: {}
involvedObject: {kind: Pod, name: p, namespace: loud, uid: u}
reason: r
message: m
type: Normal
count: 1
firstTimestamp: '2026-01-01T00:00:00Z'
source: {component: x}
series: {count: 2, lastObservedTime: '2026-01-01T00:00:00.000000Z'}
---
# /apis/coordination.k8s.io/v1/namespaces/loud/leases
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  holderIdentity: h
  leaseDurationSeconds: 5
  acquireTime: '2026-01-01T00:00:00.000000Z'
  renewTime: '2026-01-01T00:00:00.000000Z'
  leaseTransitions: 1
---
# /apis/rbac.authorization.k8s.io/v1/namespaces/loud/roles
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
rules: [{apiGroups: [''], resources: [pods], verbs: [get], resourceNames: [a]}]
---
# /apis/rbac.authorization.k8s.io/v1/clusterroles
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}
rules: [{apiGroups: [''], resources: [pods], verbs: [get]}, {nonResourceURLs: [/x], verbs: [get]}]
---
# /apis/rbac.authorization.k8s.io/v1/namespaces/loud/rolebindings
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: x}
subjects: [{kind: User, name: u, apiGroup: rbac.authorization.k8s.io}, {kind: ServiceAccount, name: u, namespace: odd}]
---
# /apis/rbac.authorization.k8s.io/v1/clusterrolebindings
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: x}
subjects: [{kind: Group, name: u}]
---
# /apis/scheduling.k8s.io/v1/priorityclasses
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
value: 5
preemptionPolicy: Never
description: d
---
# /apis/apps/v1/namespaces/loud/statefulsets
apiVersion: apps/v1
kind: StatefulSet
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  replicas: 1
  serviceName: canary
  podManagementPolicy: OrderedReady
  minReadySeconds: 0
  revisionHistoryLimit: 1
  ordinals: {start: 2}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1, maxUnavailable: 1}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
  selector: {matchLabels: {app: odd}}
  template: TEMPLATE
  volumeClaimTemplates: [{metadata: {name: data, labels: {a: b}}, spec: {accessModes: [ReadWriteOnce], storageClassName: standard, volumeMode: Filesystem, resources: {requests: {storage: 1Mi}}}}]
---
# /apis/apps/v1/namespaces/loud/daemonsets
apiVersion: apps/v1
kind: DaemonSet
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  minReadySeconds: 0
  revisionHistoryLimit: 1
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 10%, maxSurge: 0}}
  selector: {matchLabels: {app: odd}}
  template: TEMPLATE
---
# /apis/batch/v1/namespaces/loud/jobs
apiVersion: batch/v1
kind: Job
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  parallelism: 1
  completions: 2
  completionMode: Indexed
  backoffLimit: 1
  backoffLimitPerIndex: 1
  maxFailedIndexes: 1
  activeDeadlineSeconds: 100
  ttlSecondsAfterFinished: 100
  suspend: false
  podReplacementPolicy: Failed
  successPolicy: {rules: [{succeededIndexes: '0', succeededCount: 1}]}
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {containerName: c, operator: In, values: [42]}}, {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]}]}
  template: ONCE
---
# /apis/batch/v1/namespaces/loud/cronjobs
apiVersion: batch/v1
kind: CronJob
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  schedule: '* * * * *'
  timeZone: Etc/UTC
  startingDeadlineSeconds: 100
  concurrencyPolicy: Forbid
  suspend: false
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate: {metadata: {labels: {a: b}}, spec: {parallelism: 1, completions: 1, backoffLimit: 1, template: ONCE}}
---
# /apis/autoscaling/v2/namespaces/loud/horizontalpodautoscalers
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scaled}
  minReplicas: 1
  maxReplicas: 3
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
    - {type: ContainerResource, containerResource: {name: memory, container: c, target: {type: AverageValue, averageValue: 1Mi}}}
    - {type: Pods, pods: {metric: {name: m, selector: {matchLabels: {a: b}}}, target: {type: AverageValue, averageValue: '1'}}}
    - {type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: s}, metric: {name: m}, target: {type: Value, value: '1'}}}
    - {type: External, external: {metric: {name: m}, target: {type: Value, value: '1'}}}
  behavior: {scaleUp: {stabilizationWindowSeconds: 0, selectPolicy: Max, policies: [{type: Pods, value: 1, periodSeconds: 15}]}, scaleDown: {stabilizationWindowSeconds: 1, selectPolicy: Disabled, policies: [{type: Percent, value: 10, periodSeconds: 15}]}}
---
# /apis/policy/v1/namespaces/loud/poddisruptionbudgets
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  minAvailable: 50%
  selector: {matchLabels: {app: web}, matchExpressions: [{key: app, operator: In, values: [web]}]}
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# /api/v1/persistentvolumes
apiVersion: v1
kind: PersistentVolume
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  capacity: {storage: 1Mi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: odd
  volumeMode: Filesystem
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: loud, name: c, uid: u}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}
  local: {path: /nonexistent/kaptan, fsType: ext4}
---
# /api/v1/namespaces/loud/persistentvolumeclaims
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: standard
  volumeMode: Filesystem
  volumeName: v
  selector: {matchLabels: {a: b}}
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}
  resources: {requests: {storage: 1Mi}, limits: {storage: 1Gi}}
---
# /apis/storage.k8s.io/v1/storageclasses
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
provisioner: example.com/x
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
mountOptions: [ro]
parameters: {a: b}
allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]
---
# /apis/networking.k8s.io/v1/namespaces/loud/ingresses
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  ingressClassName: kaptan
  defaultBackend: {service: {name: s, port: {number: 80}}}
  tls: [{hosts: [odd.example.com], secretName: s}]
  rules: [{host: odd.example.com, http: {paths: [{path: /a, pathType: Prefix, backend: {service: {name: s, port: {name: h}}}}, {path: /b, pathType: Exact, backend: {resource: {apiGroup: example.com, kind: X, name: x}}}]}}]
---
# /apis/networking.k8s.io/v1/ingressclasses
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  controller: example.com/x
  parameters: {apiGroup: example.com, kind: X, name: x, scope: Namespace, namespace: loud}
---
# /apis/networking.k8s.io/v1/namespaces/loud/networkpolicies
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {labels: {a: b}, annotations: {x: z}, finalizers: []}
spec:
  podSelector: {matchLabels: {app: web}, matchExpressions: [{key: app, operator: Exists}]}
  policyTypes: [Ingress, Egress]
  ingress: [{from: [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {matchLabels: {a: b}}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{protocol: TCP, port: http}, {protocol: UDP, port: 1, endPort: 9}]}]
  egress: [{to: [{podSelector: {}}], ports: [{port: 80}]}]
