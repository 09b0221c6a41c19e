# Tests that create, read, watch, update and delete objects of one kind.
# path: the collection; {namespace} is the test's namespace. object: the object to create, without kind and metadata.
# names: for kinds that restrict object names. status: what to write to the status subresource.
- test: "[sig-api-machinery] API priority and fairness should support FlowSchema API operations [Conformance]"
  path: /apis/flowcontrol.apiserver.k8s.io/v1/flowschemas
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  object:
    spec:
      matchingPrecedence: 9000
      priorityLevelConfiguration: {name: global-default}
      distinguisherMethod: {type: ByUser}
      rules:
      - subjects: [{kind: User, user: {name: conformance-nobody}}]
        nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]
- test: "[sig-api-machinery] API priority and fairness should support PriorityLevelConfiguration API operations [Conformance]"
  path: /apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  object: {spec: {type: Limited, limited: {nominalConcurrencyShares: 2, limitResponse: {type: Reject}}}}
- test: "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should support ValidatingAdmissionPolicy API operations [Conformance]"
  path: /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  object:
    spec:
      matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
      validations: [{expression: "object.spec.replicas <= 100"}]
- test: "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should support ValidatingAdmissionPolicyBinding API operations [Conformance]"
  path: /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings
  object: {spec: {policyName: conformance-nothing, validationActions: [Deny]}}
- test: "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should support MutatingAdmissionPolicy API operations [Conformance]"
  path: /apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies
  object:
    spec:
      reinvocationPolicy: Never
      matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
      mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 5}}"}}]
- test: "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should support MutatingAdmissionPolicyBinding API operations [Conformance]"
  path: /apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings
  object: {spec: {policyName: conformance-nothing}}
- test: "[sig-auth] Certificates API [Privileged:ClusterAdmin] should support CSR API operations [Conformance]"
  path: /apis/certificates.k8s.io/v1/certificatesigningrequests
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  object:
    spec:
      signerName: example.com/conformance
      expirationSeconds: 3600
      usages: [digital signature, key encipherment, server auth]
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIUU1IZ0NBUUF3RmpFVU1CSUdBMVVFQXd3TFkyOXVabTl5YldGdVkyVXdXVEFUQmdjcWhrak9QUUlCQmdncQpoa2pPUFFNQkJ3TkNBQVNvVURMdXgxdFhHV0hxTWFXNnZnVGRJaDJqK0JYWms5NlZnSU1wbytnTmwwWnVxQWNWCkZHclZJczZ6eWxGTzVwQlFESjZqQTR1VXBwRGRMQ0hmN2xneW9BQXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWcKT2dyZ21QeFNLMWJBQjd6Nk9rbERQR1lYWFFlYXIvSGhDZ2F4ZUpFVHlwd0NJUURBclhyNmZWbTdWSFd3WDJGSwp2TWk3L0VTNTlYc2pxMVdxMDVGdGt4VnRSUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
- test: "[sig-network] EndpointSlice should support creating EndpointSlice API operations [Conformance]"
  path: /apis/discovery.k8s.io/v1/namespaces/{namespace}/endpointslices
  object: {addressType: IPv4, endpoints: [{addresses: [10.1.2.3]}], ports: [{name: http, port: 80, protocol: TCP}]}
- test: "[sig-network] Endpoints should test the lifecycle of an Endpoint [Conformance]"
  path: /api/v1/namespaces/{namespace}/endpoints
  object: {subsets: [{addresses: [{ip: 10.0.0.24}], ports: [{name: http, port: 80, protocol: TCP}]}]}
- test: "[sig-network] Ingress API should support creating Ingress API operations [Conformance]"
  path: /apis/networking.k8s.io/v1/namespaces/{namespace}/ingresses
  status: {loadBalancer: {ingress: [{ip: 192.0.2.7}]}}
  object: {spec: {defaultBackend: {service: {name: default-backend, port: {number: 80}}}}}
- test: "[sig-network] IngressClass API should support creating IngressClass API operations [Conformance]"
  path: /apis/networking.k8s.io/v1/ingressclasses
  object: {spec: {controller: example.com/controller}}
- test: "[sig-network] ServiceCIDR and IPAddress API should support IPAddress API operations [Conformance]"
  path: /apis/networking.k8s.io/v1/ipaddresses
  names: [192.0.2.1, 192.0.2.2, 192.0.2.3]
  object: {spec: {parentRef: {resource: services, name: conformance, namespace: default}}}
- test: "[sig-network] ServiceCIDR and IPAddress API should support ServiceCIDR API operations [Conformance]"
  path: /apis/networking.k8s.io/v1/servicecidrs
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  object: {spec: {cidrs: [192.0.2.0/24]}}
- test: "[sig-node] ConfigMap should run through a ConfigMap lifecycle [Conformance]"
  path: /api/v1/namespaces/{namespace}/configmaps
  object: {data: {valueName: value}}
- test: "[sig-node] ConfigMap should update ConfigMap successfully [NodeConformance] [Conformance]"
  path: /api/v1/namespaces/{namespace}/configmaps
  object: {data: {data-1: value-1}}
- test: "[sig-node] Secrets should patch a secret [Conformance]"
  path: /api/v1/namespaces/{namespace}/secrets
  object: {type: Opaque, data: {key: dmFsdWU=}}
- test: "[sig-node] Lease lease API should be available [Conformance]"
  path: /apis/coordination.k8s.io/v1/namespaces/{namespace}/leases
  object: {spec: {holderIdentity: holder, leaseDurationSeconds: 30, acquireTime: "2026-01-01T00:00:00.000000Z", renewTime: "2026-01-01T00:00:05.000000Z", leaseTransitions: 0}}
- test: "[sig-node] PodTemplates should run the lifecycle of PodTemplates [Conformance]"
  path: /api/v1/namespaces/{namespace}/podtemplates
  object: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}
- test: "[sig-node] PodTemplates should delete a collection of pod templates [Conformance]"
  path: /api/v1/namespaces/{namespace}/podtemplates
  object: {template: {spec: {containers: [{name: token-test, image: "nginx:1.27"}]}}}
- test: "[sig-node] PodTemplates should replace a pod template [Conformance]"
  path: /api/v1/namespaces/{namespace}/podtemplates
  object: {template: {spec: {containers: [{name: e2e-test, image: "nginx:1.27"}]}}}
- test: "[sig-node] RuntimeClass should support RuntimeClasses API operations [Conformance]"
  path: /apis/node.k8s.io/v1/runtimeclasses
  object: {handler: conformance}
- test: "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 DeviceClass [Conformance]"
  path: /apis/resource.k8s.io/v1/deviceclasses
  object: {spec: {selectors: [{cel: {expression: 'device.driver == "conformance.example.com"'}}]}}
- test: "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceClaim [Conformance]"
  path: /apis/resource.k8s.io/v1/namespaces/{namespace}/resourceclaims
  status: {}
  object: {spec: {devices: {requests: [{name: req-0, exactly: {deviceClassName: conformance.example.com}}]}}}
- test: "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceClaimTemplate [Conformance]"
  path: /apis/resource.k8s.io/v1/namespaces/{namespace}/resourceclaimtemplates
  object: {spec: {spec: {devices: {requests: [{name: req-0, exactly: {deviceClassName: conformance.example.com}}]}}}}
- test: "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceSlice [Conformance]"
  path: /apis/resource.k8s.io/v1/resourceslices
  object: {spec: {driver: conformance.example.com, nodeName: conformance-nowhere, pool: {name: pool, generation: 1, resourceSliceCount: 1}, devices: [{name: device-0}]}}
- test: "[sig-storage] CSIInlineVolumes should run through the lifecycle of a CSIDriver [Conformance]"
  path: /apis/storage.k8s.io/v1/csidrivers
  object: {spec: {volumeLifecycleModes: [Ephemeral]}}
- test: "[sig-storage] CSINodes CSI Conformance should run through the lifecycle of a csinode [Conformance]"
  path: /apis/storage.k8s.io/v1/csinodes
  object: {spec: {drivers: []}}
- test: "[sig-storage] CSIStorageCapacity should support CSIStorageCapacities API operations [Conformance]"
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities
  object: {storageClassName: conformance, capacity: 1Gi}
- test: "[sig-storage] StorageClasses CSI Conformance should run through the lifecycle of a StorageClass [Conformance]"
  path: /apis/storage.k8s.io/v1/storageclasses
  object: {provisioner: example.com/conformance}
- test: "[sig-storage] VolumeAttachment Conformance should run through the lifecycle of a VolumeAttachment [Conformance]"
  path: /apis/storage.k8s.io/v1/volumeattachments
  object: {spec: {attacher: conformance.example.com, nodeName: conformance-nowhere, source: {persistentVolumeName: pv}}}
- test: "[sig-storage] VolumeAttachment Conformance should apply changes to a volumeattachment status [Conformance]"
  path: /apis/storage.k8s.io/v1/volumeattachments
  status: {attached: true}
  object: {spec: {attacher: conformance.example.com, nodeName: conformance-nowhere, source: {persistentVolumeName: pv}}}
- test: "[sig-storage] VolumeAttributesClass [FeatureGate:VolumeAttributesClass] should run through the lifecycle of a VolumeAttributesClass [Conformance]"
  path: /apis/storage.k8s.io/v1/volumeattributesclasses
  object: {driverName: example.com/conformance, parameters: {iops: "100"}}
- test: "[sig-instrumentation] Events API should delete a collection of events [Conformance]"
  path: /apis/events.k8s.io/v1/namespaces/{namespace}/events
  object: {eventTime: "2026-01-01T00:00:00.000000Z", reportingController: example.com/conformance, reportingInstance: one, action: Do, reason: Test, type: Normal, note: text, regarding: {namespace: "{namespace}"}}
- test: "[sig-instrumentation] Events API should ensure that an event can be fetched, patched, deleted, and listed [Conformance]"
  path: /apis/events.k8s.io/v1/namespaces/{namespace}/events
  object: {eventTime: "2026-01-01T00:00:00.000000Z", reportingController: example.com/conformance, reportingInstance: two, action: Do, reason: Test, type: Normal, note: text, regarding: {namespace: "{namespace}"}}
- test: "[sig-instrumentation] Events should delete a collection of events [Conformance]"
  path: /api/v1/namespaces/{namespace}/events
  object: {message: This is a test event, reason: Test, type: Normal, involvedObject: {namespace: "{namespace}"}}
- test: "[sig-instrumentation] Events should manage the lifecycle of an event [Conformance]"
  path: /api/v1/namespaces/{namespace}/events
  object: {message: This is a test event, reason: Test, type: Normal, count: 1, involvedObject: {namespace: "{namespace}"}}
- test: "[sig-scheduling] LimitRange should list, patch and delete a LimitRange by collection [Conformance]"
  path: /api/v1/namespaces/{namespace}/limitranges
  object: {spec: {limits: [{type: Container, max: {memory: 1Gi}}]}}
- test: "[sig-scheduling] SchedulerPreemption [Serial] PriorityClass endpoints verify PriorityClass endpoints can be operated with different HTTP methods [Conformance]"
  path: /apis/scheduling.k8s.io/v1/priorityclasses
  object: {value: 7}
- test: "[sig-apps] CronJob should support CronJob API operations [Conformance]"
  path: /apis/batch/v1/namespaces/{namespace}/cronjobs
  status: {lastScheduleTime: "2026-01-01T00:00:00Z"}
  object: {spec: {schedule: "*/1 * * * *", suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: OnFailure, containers: [{name: c, image: "busybox:1.36"}]}}}}}}
- test: "[sig-apps] DisruptionController Listing PodDisruptionBudgets for all namespaces should list and delete a collection of PodDisruptionBudgets [Conformance]"
  path: /apis/policy/v1/namespaces/{namespace}/poddisruptionbudgets
  object: {spec: {minAvailable: 1, selector: {matchLabels: {foo: bar}}}}
- test: "[sig-node] Node Lifecycle should run through the lifecycle of a node [Conformance]"
  path: /api/v1/nodes
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text}]}
  object: {spec: {unschedulable: true}}
- test: "[sig-api-machinery] ResourceQuota should manage the lifecycle of a ResourceQuota [Conformance]"
  path: /api/v1/namespaces/{namespace}/resourcequotas
  object: {spec: {hard: {cpu: "1", memory: 500Mi}}}
- test: "[sig-apps] ControllerRevision [Serial] should manage the lifecycle of a ControllerRevision [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/controllerrevisions
  object: {revision: 1, data: {spec: {a: b}}}
- test: "[sig-apps] Deployment should validate Deployment Status endpoints [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/deployments
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text}]}
  object: {spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] ReplicaSet should validate Replicaset Status endpoints [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/replicasets
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text}]}
  object: {spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] ReplicaSet should list and delete a collection of ReplicaSets [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/replicasets
  object: {spec: {replicas: 0, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should validate Statefulset Status endpoints [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/statefulsets
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text}]}
  object: {spec: {replicas: 0, serviceName: test, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should list, patch and delete a collection of StatefulSets [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/statefulsets
  object: {spec: {replicas: 0, serviceName: test, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] Daemon set [Serial] should verify changes to a daemon set status [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/daemonsets
  status: {conditions: [{type: Conformance, status: "True", reason: Test, message: text}]}
  object: {spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {nodeSelector: {conformance: nowhere}, containers: [{name: c, image: "nginx:1.27"}]}}}}
- test: "[sig-apps] Daemon set [Serial] should list and delete a collection of DaemonSets [Conformance]"
  path: /apis/apps/v1/namespaces/{namespace}/daemonsets
  object: {spec: {selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {nodeSelector: {conformance: nowhere}, containers: [{name: c, image: "nginx:1.27"}]}}}}
