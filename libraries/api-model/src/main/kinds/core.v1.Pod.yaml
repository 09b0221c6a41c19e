group: ""
version: v1
kind: Pod
plural: pods
singular: pod
shortNames: [po]
categories: [all]
scope: Namespaced
storage: pods
showsDeleted: true
strategy: PodStrategy
subresources:
  attach: {kind: PodAttachOptions, verbs: [create, get]}
  binding: {kind: Binding, verbs: [create]}
  ephemeralcontainers: {verbs: [get, patch, update]}
  eviction: {group: policy, version: v1, kind: Eviction, verbs: [create]}
  exec: {kind: PodExecOptions, verbs: [create, get]}
  log: {verbs: [get]}
  portforward: {kind: PodPortForwardOptions, verbs: [create, get]}
  proxy: {kind: PodProxyOptions, verbs: [create, delete, get, patch, update]}
  resize: {verbs: [get, patch, update]}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Ready, computed: podReady, description: Containers that are ready of all containers}
- {name: Status, computed: podStatus, description: The state of the containers in one word}
- {name: Restarts, computed: podRestarts, description: How often containers were restarted and when last}
- {name: Age, computed: age, description: Time since creation}
- {name: IP, priority: 1, computed: podIp, description: Address of the pod}
- {name: Node, priority: 1, computed: podNode, description: Node that the pod is bound to}
- {name: Nominated Node, priority: 1, computed: podNominatedNode, description: Node on which room is being made}
- {name: Readiness Gates, priority: 1, computed: podReadinessGates, description: Gates that are open of all gates}
selectableFields:
- {label: spec.nodeName}
- {label: spec.restartPolicy}
- {label: spec.schedulerName}
- {label: spec.serviceAccountName}
- {label: spec.hostNetwork, otherwise: "false"}
- {label: status.phase}
- {label: status.podIP}
- {label: status.podIPs, paths: []} # upstream accepts it, and gives it no value
- {label: status.nominatedNodeName}
types:
  PodSpec:
    keptWhenEmpty: [overhead]
    lists:
      containers: {map: [name], merge: name}
      ephemeralContainers: {map: [name], merge: name}
      hostAliases: {map: [ip], merge: ip}
      imagePullSecrets: {map: [name], merge: name}
      initContainers: {map: [name], merge: name}
      readinessGates: atomic
      resourceClaims: {map: [name], merge: name, retainKeys: true}
      schedulingGates: {map: [name], merge: name}
      tolerations: atomic
      topologySpreadConstraints: {map: [topologyKey, whenUnsatisfiable], merge: topologyKey}
      volumes: {map: [name], merge: name, retainKeys: true}
    maps: {nodeSelector: atomic}
    defaults:
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      securityContext: {}
      terminationGracePeriodSeconds: 30
      schedulerName: default-scheduler
    enums:
      dnsPolicy: [ClusterFirst, ClusterFirstWithHostNet, Default, None]
      restartPolicy: [Always, Never, OnFailure]
      preemptionPolicy: [Never, PreemptLowerPriority]
  PodStatus:
    lists:
      conditions: {map: [type], merge: type}
      containerStatuses: atomic
      ephemeralContainerStatuses: atomic
      hostIPs: {type: atomic, merge: ip}
      initContainerStatuses: atomic
      nodeAllocatableResourceClaimStatuses: {map: [resourceClaimName], merge: resourceClaimName}
      podIPs: {map: [ip], merge: ip}
      resourceClaimStatuses: {map: [name], merge: name, retainKeys: true}
  Container:
    lists:
      args: atomic
      command: atomic
      env: {map: [name], merge: name}
      envFrom: atomic
      ports: {map: [containerPort, protocol], merge: containerPort}
      resizePolicy: atomic
      restartPolicyRules: atomic
      volumeDevices: {map: [devicePath], merge: devicePath}
      volumeMounts: {map: [mountPath], merge: mountPath}
    defaults:
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    enums:
      imagePullPolicy: [Always, IfNotPresent, Never]
      terminationMessagePolicy: [FallbackToLogsOnError, File]
  PodDNSConfig:
    lists:
      nameservers: atomic
      options: atomic
      searches: atomic
  EphemeralContainer:
    enums:
      imagePullPolicy: [Always, IfNotPresent, Never]
      terminationMessagePolicy: [FallbackToLogsOnError, File]
    lists:
      args: atomic
      command: atomic
      env: {map: [name], merge: name}
      envFrom: atomic
      ports: {map: [containerPort, protocol], merge: containerPort}
      resizePolicy: atomic
      restartPolicyRules: atomic
      volumeDevices: {map: [devicePath], merge: devicePath}
      volumeMounts: {map: [mountPath], merge: mountPath}
    defaults:
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
  HostAlias:
    lists:
      hostnames: atomic
  LocalObjectReference: {atomic: true}
  PodOS:
    enums: {name: [linux, windows]}
  ResourceRequirements:
    lists:
      claims: {map: [name]}
  PodSecurityContext:
    lists:
      supplementalGroups: atomic
      sysctls: atomic
    enums: {fsGroupChangePolicy: [Always, OnRootMismatch], supplementalGroupsPolicy: [Merge, Strict]}
  Toleration:
    enums: {effect: [NoExecute, NoSchedule, PreferNoSchedule], operator: [Equal, Exists]}
  TopologySpreadConstraint:
    lists:
      matchLabelKeys: atomic
    enums:
      whenUnsatisfiable: [DoNotSchedule, ScheduleAnyway]
      nodeAffinityPolicy: [Honor, Ignore]
      nodeTaintsPolicy: [Honor, Ignore]
  ContainerStatus:
    lists:
      allocatedResourcesStatus: {map: [name], merge: name}
      volumeMounts: {map: [mountPath], merge: mountPath}
  PodExtendedResourceClaimStatus:
    lists:
      requestMappings: atomic
  NodeAllocatableResourceClaimStatus:
    lists:
      containers: set
  NodeAffinity:
    lists:
      preferredDuringSchedulingIgnoredDuringExecution: atomic
  PodAffinity:
    lists:
      preferredDuringSchedulingIgnoredDuringExecution: atomic
      requiredDuringSchedulingIgnoredDuringExecution: atomic
  PodAntiAffinity:
    lists:
      preferredDuringSchedulingIgnoredDuringExecution: atomic
      requiredDuringSchedulingIgnoredDuringExecution: atomic
  Probe:
    defaults: {timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}
  ContainerPort:
    publishedDefaults: {protocol: TCP}
    enums: {protocol: [SCTP, TCP, UDP]}
  SecurityContext:
    enums: {procMount: [Default, Unmasked]}
  VolumeMount:
    enums:
      mountPropagation: [Bidirectional, HostToContainer, None]
      recursiveReadOnly: [Disabled, Enabled, IfPossible]
  AppArmorProfile:
    enums: {type: [Localhost, RuntimeDefault, Unconfined]}
  SeccompProfile:
    enums: {type: [Localhost, RuntimeDefault, Unconfined]}
  AzureDiskVolumeSource:
    publishedDefaults: {cachingMode: ReadWrite, kind: Shared, fsType: ext4, readOnly: false}
  CephFSVolumeSource:
    lists:
      monitors: atomic
  ConfigMapVolumeSource:
    lists:
      items: atomic
    defaults: {defaultMode: 420}
  DownwardAPIVolumeSource:
    lists:
      items: atomic
    defaults: {defaultMode: 420}
  FCVolumeSource:
    lists:
      targetWWNs: atomic
      wwids: atomic
  HostPathVolumeSource:
    defaults: {type: ""}
    enums:
      type: ["", BlockDevice, CharDevice, Directory, DirectoryOrCreate, File, FileOrCreate, Socket]
  ISCSIVolumeSource:
    lists:
      portals: atomic
    publishedDefaults: {iscsiInterface: default}
  ProjectedVolumeSource:
    lists:
      sources: atomic
    defaults: {defaultMode: 420}
  RBDVolumeSource:
    lists:
      monitors: atomic
    publishedDefaults: {pool: rbd, user: admin, keyring: /etc/ceph/keyring}
  ScaleIOVolumeSource:
    publishedDefaults: {storageMode: ThinProvisioned, fsType: xfs}
  SecretVolumeSource:
    lists:
      items: atomic
    defaults: {defaultMode: 420}
  ResourceStatus:
    lists:
      resources: {map: [resourceID]}
  NodeSelector:
    atomic: true
    lists:
      nodeSelectorTerms: atomic
  PodAffinityTerm:
    lists:
      matchLabelKeys: atomic
      mismatchLabelKeys: atomic
      namespaces: atomic
  ExecAction:
    lists:
      command: atomic
  GRPCAction:
    publishedDefaults: {service: ""}
  HTTPGetAction:
    lists:
      httpHeaders: atomic
    defaults: {path: /, scheme: HTTP}
    enums: {scheme: [HTTP, HTTPS]}
  ContainerRestartRuleOnExitCodes:
    lists:
      values: set
  Capabilities:
    lists:
      add: atomic
      drop: atomic
  LinuxContainerUser:
    lists:
      supplementalGroups: atomic
  NodeSelectorTerm:
    atomic: true
    lists:
      matchExpressions: atomic
      matchFields: atomic
  ConfigMapKeySelector: {atomic: true}
  ObjectFieldSelector:
    atomic: true
    defaults: {apiVersion: v1}
  FileKeySelector:
    atomic: true
    publishedDefaults: {optional: false}
  ResourceFieldSelector:
    atomic: true
    defaults: {divisor: "0"}
  SecretKeySelector: {atomic: true}
  PersistentVolumeClaimSpec:
    lists:
      accessModes: atomic
    defaults: {volumeMode: Filesystem}
  ConfigMapProjection:
    lists:
      items: atomic
  DownwardAPIProjection:
    lists:
      items: atomic
  SecretProjection:
    lists:
      items: atomic
  ServiceAccountTokenProjection:
    defaults: {expirationSeconds: 3600}
  NodeSelectorRequirement:
    lists:
      values: atomic
    enums: {operator: [DoesNotExist, Exists, Gt, In, Lt, NotIn]}
  TypedLocalObjectReference: {atomic: true}
