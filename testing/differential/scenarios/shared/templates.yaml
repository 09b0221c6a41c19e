# What steps can create. "type" is the API version, kind and resource; "like" starts from another template.
objects:
  namespace: {type: v1 Namespace namespaces, clusterScoped: true}
  node:
    type: v1 Node nodes
    clusterScoped: true
    object:
      metadata: {labels: {kubernetes.io/hostname: $name, kubernetes.io/os: linux, kubernetes.io/arch: amd64, topology.kubernetes.io/zone: $name}}
      status:
        capacity: &capacity {cpu: "100", memory: 100Gi, pods: "5000"}
        allocatable: *capacity
        conditions: [{type: Ready, status: "True", reason: KubeletReady, lastHeartbeatTime: $now, lastTransitionTime: $now}]
  # Most Pods name their Node, so that the scheduler's choice among equal Nodes does not show.
  pod:
    type: v1 Pod pods
    object:
      metadata: {labels: {app: web}}
      spec: &podSpec {nodeName: worker, automountServiceAccountToken: false, containers: [{name: c, image: "app:1"}]}
  pending: {like: pod, object: {spec: {nodeName: null}}}
  # One unit of a resource that a scenario gives to the shared Nodes under its own name.
  consumer: {like: pending, object: {spec: {containers: [{name: c, image: "app:1", resources: {limits: {example.com/$ns: "1"}}}]}}}
  sized: {like: pod, object: {spec: {containers: [{name: c, image: "app:1", resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 200m, memory: 128Mi}}}]}}}
  mounter: {like: pod, object: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}
  eviction: {type: policy/v1 Eviction evictions}
  replicaset:
    type: apps/v1 ReplicaSet replicasets
    object: &workload
      spec:
        selector: {matchLabels: {app: web}}
        template: &template {metadata: {labels: {app: web}}, spec: *podSpec}
  rc: {type: v1 ReplicationController replicationcontrollers, object: {spec: {template: *template}}}
  deployment: {type: apps/v1 Deployment deployments, object: *workload}
  recreating: {like: deployment, object: {spec: {strategy: {type: Recreate}}}}
  statefulset: {type: apps/v1 StatefulSet statefulsets, object: {spec: {serviceName: web, selector: {matchLabels: {app: web}}, template: *template}}}
  parallel: {like: statefulset, object: {spec: {podManagementPolicy: Parallel, replicas: 2}}}
  withclaims:
    like: parallel
    object: {spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: &claimSpec {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, selector: {matchLabels: {scenario: $ns}}}}]}}
  daemonset:
    type: apps/v1 DaemonSet daemonsets
    object:
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {nodeSelector: {topology.kubernetes.io/zone: east}, automountServiceAccountToken: false, containers: [{name: c, image: "app:1"}]}
  # For the Nodes that a scenario creates itself.
  owndaemonset: {like: daemonset, object: {spec: {template: {spec: {nodeSelector: {topology.kubernetes.io/zone: null, scenario: $ns}}}}}}
  revision: {type: apps/v1 ControllerRevision controllerrevisions}
  job:
    type: batch/v1 Job jobs
    object: &job
      spec: {template: {spec: {restartPolicy: Never, nodeName: worker, automountServiceAccountToken: false, containers: [{name: c, image: "app:1"}]}}}
  indexed: {like: job, object: {spec: {completionMode: Indexed, completions: 3, parallelism: 3}}}
  # It fires at the start of the year, so only a lastScheduleTime in the past makes it start a Job.
  cronjob: {type: batch/v1 CronJob cronjobs, object: {spec: {schedule: 0 0 1 1 *, timeZone: Etc/UTC, jobTemplate: *job}}}
  service: {type: v1 Service services, object: {spec: {selector: {app: web}, ports: [{name: http, port: 80}]}}}
  # The Service of the API server, as an object that is in another namespace than any scenario.
  apiservice: {type: v1 Service namespaces/default/services, clusterScoped: true}
  selectorless: {like: service, object: {spec: {selector: null}}}
  endpoints: {type: v1 Endpoints endpoints, object: {subsets: [{addresses: [{ip: 10.1.0.1}], ports: [{name: http, port: 80}]}]}}
  slice: {type: discovery.k8s.io/v1 EndpointSlice endpointslices}
  configmap: {type: v1 ConfigMap configmaps}
  secret: {type: v1 Secret secrets}
  token: {like: secret, object: {type: kubernetes.io/service-account-token, metadata: {annotations: {kubernetes.io/service-account.name: robot}}}}
  account: {type: v1 ServiceAccount serviceaccounts}
  quota: {type: v1 ResourceQuota resourcequotas}
  limitrange: {type: v1 LimitRange limitranges}
  pdb: {type: policy/v1 PodDisruptionBudget poddisruptionbudgets, object: {spec: {selector: {matchLabels: {app: web}}}}}
  hpa:
    type: autoscaling/v2 HorizontalPodAutoscaler horizontalpodautoscalers
    object: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: web}, minReplicas: 2, maxReplicas: 3, metrics: [{type: External, external: {metric: {name: queue}, target: {type: Value, value: "5"}}}]}}
  pv:
    type: v1 PersistentVolume persistentvolumes
    clusterScoped: true
    object: {spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: $ns.example.com, volumeHandle: $name}}}
  pvc: {type: v1 PersistentVolumeClaim persistentvolumeclaims, object: {spec: *claimSpec}}
  classpv: {like: pv, object: {spec: {storageClassName: $ns}}}
  classpvc: {like: pvc, object: {spec: {storageClassName: $ns, selector: null}}}
  storageclass: {type: storage.k8s.io/v1 StorageClass storageclasses, clusterScoped: true, object: {provisioner: $ns.example.com}}
  localclass: {like: storageclass, object: {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}}
  csidriver: {type: storage.k8s.io/v1 CSIDriver csidrivers, clusterScoped: true, object: {spec: {attachRequired: false}}}
  priorityclass: {type: scheduling.k8s.io/v1 PriorityClass priorityclasses, clusterScoped: true, object: {value: 100}}
  clusterrole: {type: rbac.authorization.k8s.io/v1 ClusterRole clusterroles, clusterScoped: true}
  aggregate: {like: clusterrole, object: {aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: $ns}}]}}}
  part: {like: clusterrole, object: {metadata: {labels: {part-of: $ns}}, rules: [{apiGroups: [""], resources: [$name], verbs: [get]}]}}
  crd:
    type: apiextensions.k8s.io/v1 CustomResourceDefinition customresourcedefinitions
    clusterScoped: true
    object:
      spec:
        group: $ns.example.com
        scope: Namespaced
        names: {plural: widgets, kind: Widget}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  widget: {type: $ns.example.com/v1 Widget widgets}
  deviceclass: {type: resource.k8s.io/v1 DeviceClass deviceclasses, clusterScoped: true, object: {spec: {selectors: [{cel: {expression: "device.driver == '$ns.example.com'"}}]}}}
  resourceslice:
    type: resource.k8s.io/v1 ResourceSlice resourceslices
    clusterScoped: true
    object: {spec: {driver: $ns.example.com, nodeName: node-a, pool: {name: $name, generation: 1, resourceSliceCount: 1}, devices: [{name: gpu}]}}
  claim: {type: resource.k8s.io/v1 ResourceClaim resourceclaims, object: &claim {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: $ns}}]}}}}
  claimtemplate: {type: resource.k8s.io/v1 ResourceClaimTemplate resourceclaimtemplates, object: {spec: *claim}}

# Verbs that write a status in the kubelet's place.
statuses:
  ready: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: $now}]}
  unready: {phase: Running, conditions: [{type: Ready, status: "False", lastTransitionTime: $now}]}
  succeed:
    phase: Succeeded
    conditions: &notReady [{type: Ready, status: "False", lastTransitionTime: $now}]
    containerStatuses: [{name: c, image: "app:1", imageID: "", ready: false, restartCount: 0, state: {terminated: {exitCode: 0, finishedAt: $now}}}]
  fail:
    phase: Failed
    conditions: *notReady
    containerStatuses: [{name: c, image: "app:1", imageID: "", ready: false, restartCount: 0, state: {terminated: {exitCode: 42, finishedAt: $now}}}]
  condition: {}
  down: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady, lastHeartbeatTime: $now, lastTransitionTime: $now}]}
  up: {conditions: [{type: Ready, status: "True", reason: KubeletReady, lastHeartbeatTime: $now, lastTransitionTime: $now}]}
  offer: {capacity: {example.com/$ns: "1"}, allocatable: {example.com/$ns: "1"}}
