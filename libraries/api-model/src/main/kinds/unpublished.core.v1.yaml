# Fields of other releases than that of the published model. releases.yaml names their releases and gates.
group: ""
version: v1
unpublished:
  ClusterTrustBundleProjection:
    fields:
      user: {number: 6, type: int64, pointer: true, description: "The user ID that owns the file, instead of defaultUser. Alpha."}
  DownwardAPIVolumeFile:
    fields:
      user: {number: 5, type: int64, pointer: true, description: "The user ID that owns the file, instead of defaultUser. Alpha."}
  KeyToPath:
    fields:
      user: {number: 4, type: int64, pointer: true, description: "The user ID that owns the file, instead of defaultUser. Alpha."}
  PodCertificateProjection:
    fields:
      user: {number: 8, type: int64, pointer: true, description: "The user ID that owns the file, instead of defaultUser. Alpha."}
  ServiceAccountTokenProjection:
    fields:
      user: {number: 4, type: int64, pointer: true, description: "The user ID that owns the file, instead of defaultUser. Alpha."}
  ConfigMapVolumeSource:
    fields:
      defaultUser: {number: 5, type: int64, pointer: true, description: The user ID that owns the files. Alpha.}
  DownwardAPIVolumeSource:
    fields:
      defaultUser: {number: 3, type: int64, pointer: true, description: The user ID that owns the files. Alpha.}
  ProjectedVolumeSource:
    fields:
      defaultUser: {number: 3, type: int64, pointer: true, description: The user ID that owns the files. Alpha.}
  SecretVolumeSource:
    fields:
      defaultUser: {number: 5, type: int64, pointer: true, description: The user ID that owns the files. Alpha.}
  EmptyDirVolumeSource:
    fields:
      mode: {number: 3, type: int32, pointer: true, description: The permission bits of the directory. Alpha.}
  GRPCAction:
    fields:
      mode: {number: 3, type: string, pointer: true, description: Whether the probe connects with TLS or in Plaintext. Alpha.}
  HTTPGetAction:
    fields:
      protocol: {number: 6, type: string, pointer: true, description: The HTTP version of the request. The default is HTTP/1.1. Alpha.}
  VolumeMount:
    fields:
      bindMountOptions: {number: 8, type: string, list: set, description: "Further options of the bind mount, such as noexec. Alpha."}
  PodSpec:
    fields:
      workloadRef: {number: 42, type: WorkloadReference, pointer: true, description: The Workload with which the Pod is scheduled. Alpha.}
      evictionResponders: {number: 44, type: EvictionResponder, list: {map: [name], merge: name}, description: The controllers that act on requests to evict the Pod. Alpha.}
  WorkloadReference:
    description: Identifies a group of Pods in a Workload.
    fields:
      name: {number: 1, type: string, required: true, description: The name of a Workload in the Pod's namespace.}
      podGroup: {number: 2, type: string, required: true, description: The name of the group in the Workload.}
      podGroupReplicaKey: {number: 3, type: string, description: Distinguishes the replicas of the group.}
  EvictionResponder:
    description: A controller that acts on requests to evict a Pod.
    atomic: true
    fields:
      name: {number: 1, type: string, required: true, description: "The name of the responder, with a domain prefix."}
      priority: {number: 2, type: int32, required: true, description: Responders with a higher priority are called first.}
  PodStatus:
    fields:
      volumeHealth: {number: 22, type: PodVolumeHealth, list: {map: [name]}, description: The health of the Pod's volumes as its Node sees it. Alpha.}
  PodVolumeHealth:
    description: The health of one volume of a Pod.
    fields:
      name: {number: 1, type: string, required: true, description: The name of the volume in the Pod's spec.}
      healthConditions: {number: 2, type: VolumeHealthCondition, list: {map: [status, reason], merge: status}, description: The problems that the CSI node plugin reports.}
      lastTransitionTime: {number: 3, type: meta.v1.Time, description: When the conditions last changed.}
  PersistentVolumeClaimStatus:
    fields:
      healthStatus: {number: 10, type: VolumeHealthStatus, pointer: true, description: The health of the bound volume. Alpha.}
  VolumeHealthStatus:
    description: The health of a volume as its CSI controller plugin sees it.
    fields:
      healthConditions: {number: 1, type: VolumeHealthCondition, list: {map: [status, reason], merge: status}, description: The problems of the volume.}
      lastTransitionTime: {number: 2, type: meta.v1.Time, description: When the conditions last changed.}
  VolumeHealthCondition:
    description: A problem of a volume.
    fields:
      status: {number: 1, type: string, required: true, description: "The category, such as Inaccessible or DataLoss."}
      reason: {number: 2, type: string, required: true, description: The cause in CamelCase.}
      message: {number: 3, type: string, description: The details for people.}
  NodeAllocatableResourceClaimStatus:
    fields:
      mapping: {number: 4, type: NodeAllocatableMappedResources, list: {map: [name], merge: name}, description: The Node resources that the claim's devices represent.}
      overhead: {number: 5, type: NodeAllocatableOverheadResources, list: {map: [name], merge: name}, description: The Node resources that using the claim's devices costs.}
  NodeAllocatableMappedResources:
    description: An amount of a Node resource that is allocated through devices.
    fields:
      name: {number: 1, type: string, required: true, description: "The resource, such as cpu."}
      quantity: {number: 2, type: resource.Quantity, required: true, description: The amount for the whole claim.}
  NodeAllocatableOverheadResources:
    description: The cost of using a claim in one Node resource.
    fields:
      name: {number: 1, type: string, required: true, description: "The resource, such as memory."}
      perPod: {number: 2, type: resource.Quantity, pointer: true, description: The amount for each Pod.}
      perContainer: {number: 3, type: resource.Quantity, pointer: true, description: The amount for each container that uses the claim.}
  NodeSpec:
    fields:
      podPreemptionPolicy: {number: 8, type: NodePodPreemptionPolicy, pointer: true, description: Restricts preemption on this Node. Alpha.}
  NodePodPreemptionPolicy:
    description: Restricts preemption on a Node.
    fields:
      disableResizePreemption: {number: 1, type: string, list: set, description: The parties that have disabled preemption for in-place resizes.}
  NodeSystemInfo:
    fields:
      runningInUserNamespace: {number: 12, type: bool, pointer: true, description: Whether the Node's components run in a user namespace.}
