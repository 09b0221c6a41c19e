# How the stable API differs between the releases that Kaptan can serve. What is not listed here is
# part of every release. Types are named by their Go package, such as core.v1.PodSpec.

# The kinds and fields that a release added, and the fields that it removed. In other releases,
# such a kind is not served and such a field is unknown. omitempty lists the fields that earlier
# releases write even when they are empty.
releases:
  "1.35":
    added:
      apiextensions.v1.CustomResourceDefinitionCondition: [observedGeneration]
      apiextensions.v1.CustomResourceDefinitionStatus: [observedGeneration]
      core.v1.NodeStatus: [declaredFeatures]
      core.v1.PodCertificateProjection: [userAnnotations]
      core.v1.PodSpec: [workloadRef]
      core.v1.PodStatus: [allocatedResources, resources]
      storage.v1.CSIDriverSpec: [serviceAccountTokenInSecrets]
    omitempty:
      resource.v1.ResourceSliceSpec: [devices]
  "1.36":
    kinds:
    - admissionregistration.v1.MutatingAdmissionPolicy
    - admissionregistration.v1.MutatingAdmissionPolicyBinding
    added:
      core.v1.PodSpec: [schedulingGroup]
      core.v1.PodStatus: [nodeAllocatableResourceClaimStatuses]
      core.v1.ResourceHealth: [message]
      core.v1.VolumeMountStatus: [volumeStatus]
      meta.v1.ListMeta: [shardInfo]
      resource.v1.Device: [nodeAllocatableResourceMappings]
      resource.v1.DeviceAttribute: [bools, ints, strings, versions]
      storage.v1.CSIDriverSpec: [preventPodSchedulingIfMissing]
    removed:
      core.v1.PodSpec: [workloadRef]
  "1.37":
    kinds:
    - certificates.v1.ClusterTrustBundle
    - certificates.v1.PodCertificateRequest
    - resource.v1.DeviceTaintRule
    - storagemigration.v1.StorageVersionMigration
    added:
      authentication.v1.TokenRequestSpec: [attestations]
      autoscaling.v2.HorizontalPodAutoscalerCondition: [observedGeneration]
      batch.v1.JobSpec: [scheduling]
      core.v1.ClusterTrustBundleProjection: [user]
      core.v1.ConfigMapVolumeSource: [defaultUser]
      core.v1.DownwardAPIVolumeFile: [user]
      core.v1.DownwardAPIVolumeSource: [defaultUser]
      core.v1.EmptyDirVolumeSource: [mode]
      core.v1.GRPCAction: [mode]
      core.v1.HTTPGetAction: [protocol]
      core.v1.KeyToPath: [user]
      core.v1.NodeAllocatableResourceClaimStatus: [mapping, overhead]
      core.v1.NodeSpec: [podPreemptionPolicy]
      core.v1.NodeSystemInfo: [runningInUserNamespace]
      core.v1.PersistentVolumeClaimStatus: [healthStatus]
      core.v1.PodCertificateProjection: [user]
      core.v1.PodSpec: [evictionResponders]
      core.v1.PodStatus: [volumeHealth]
      core.v1.ProjectedVolumeSource: [defaultUser]
      core.v1.SecretVolumeSource: [defaultUser]
      core.v1.ServiceAccountTokenProjection: [user]
      core.v1.VolumeMount: [bindMountOptions]
      resource.v1.Device: [nodeAllocatableResources]
      resource.v1.DeviceCounterConsumption: [compatibilityGroups]
      resource.v1.DeviceRequestAllocationResult: [skipNodeOperations]
      resource.v1.DeviceSubRequest: [derivedAttributes]
      resource.v1.ExactDeviceRequest: [derivedAttributes]
      resource.v1.ResourceSliceSpec: [partitionTypeAttribute, skipNodeOperations]
      storage.v1.CSINode: [status]
    removed:
      core.v1.NodeAllocatableResourceClaimStatus: [resources]
      resource.v1.Device: [nodeAllocatableResourceMappings]

# The fields of each FeatureGate. A release that does not enable the gate knows these fields, but
# drops them from the objects that it stores.
gates:
  ATOMIC_WRITE_VOLUME_USER_FIELDS:
    core.v1.ClusterTrustBundleProjection: [user]
    core.v1.ConfigMapVolumeSource: [defaultUser]
    core.v1.DownwardAPIVolumeFile: [user]
    core.v1.DownwardAPIVolumeSource: [defaultUser]
    core.v1.KeyToPath: [user]
    core.v1.PodCertificateProjection: [user]
    core.v1.ProjectedVolumeSource: [defaultUser]
    core.v1.SecretVolumeSource: [defaultUser]
    core.v1.ServiceAccountTokenProjection: [user]
  CLUSTER_TRUST_BUNDLE_PROJECTION:
    core.v1.VolumeProjection: [clusterTrustBundle]
  CONTAINER_RESTART_RULES:
    core.v1.Container: [restartPolicyRules]
    core.v1.EphemeralContainer: [restartPolicy, restartPolicyRules]
  CONTAINER_STOP_SIGNALS:
    core.v1.Lifecycle: [stopSignal]
  COORDINATED_LEADER_ELECTION:
    coordination.v1.LeaseSpec: [preferredHolder, strategy]
  CRD_OBSERVED_GENERATION_TRACKING:
    apiextensions.v1.CustomResourceDefinitionCondition: [observedGeneration]
    apiextensions.v1.CustomResourceDefinitionStatus: [observedGeneration]
  CSI_SERVICE_ACCOUNT_TOKEN_SECRETS:
    storage.v1.CSIDriverSpec: [serviceAccountTokenInSecrets]
  CSI_VOLUME_HEALTH:
    core.v1.PersistentVolumeClaimStatus: [healthStatus]
    core.v1.PodStatus: [volumeHealth]
    storage.v1.CSINodeStatus: [storageHealth]
  DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS:
    apps.v1.DeploymentStatus: [terminatingReplicas]
    apps.v1.ReplicaSetStatus: [terminatingReplicas]
  DRA_CONSUMABLE_CAPACITY:
    resource.v1.AllocatedDeviceStatus: [shareID]
    resource.v1.Device: [allowMultipleAllocations]
    resource.v1.DeviceCapacity: [requestPolicy]
    resource.v1.DeviceRequestAllocationResult: [consumedCapacity, shareID]
    resource.v1.DeviceSubRequest: [capacity]
    resource.v1.ExactDeviceRequest: [capacity]
  DRA_DERIVED_ATTRIBUTES:
    resource.v1.DeviceSubRequest: [derivedAttributes]
    resource.v1.ExactDeviceRequest: [derivedAttributes]
  DRA_DEVICE_BINDING_CONDITIONS:
    resource.v1.AllocationResult: [allocationTimestamp]
    resource.v1.Device: [bindingConditions, bindingFailureConditions, bindsToNode]
    resource.v1.DeviceRequestAllocationResult: [bindingConditions, bindingFailureConditions]
  DRA_DEVICE_COMPATIBILITY_GROUPS:
    resource.v1.DeviceCounterConsumption: [compatibilityGroups]
  DRA_DEVICE_TAINTS:
    resource.v1.Device: [taints]
  DRA_EXTENDED_RESOURCE:
    core.v1.PodStatus: [extendedResourceClaimStatus]
    resource.v1.DeviceClassSpec: [extendedResourceName]
  DRA_LIST_TYPE_ATTRIBUTES:
    resource.v1.DeviceAttribute: [bools, ints, strings, versions]
  DRA_NODE_ALLOCATABLE_RESOURCES:
    core.v1.PodStatus: [nodeAllocatableResourceClaimStatuses]
    resource.v1.Device: [nodeAllocatableResourceMappings, nodeAllocatableResources]
  DRA_OPTIONAL_NODE_OPERATIONS:
    resource.v1.DeviceRequestAllocationResult: [skipNodeOperations]
    resource.v1.ResourceSliceSpec: [skipNodeOperations]
  DRA_PARTITIONABLE_DEVICES:
    resource.v1.Device: [allNodes, consumesCounters, nodeName, nodeSelector]
    resource.v1.ResourceSliceSpec: [perDeviceNodeSelection, sharedCounters]
  DRA_PARTITIONABLE_DEVICES_TYPE:
    resource.v1.ResourceSliceSpec: [partitionTypeAttribute]
  EMPTY_DIR_VOLUME_MODE:
    core.v1.EmptyDirVolumeSource: [mode]
  ENV_FILES:
    core.v1.EnvVarSource: [fileKeyRef]
  EVICTION_REQUEST_API:
    core.v1.PodSpec: [evictionResponders]
  GENERIC_WORKLOAD:
    core.v1.PodSpec: [schedulingGroup, workloadRef]
  GRPC_CONTAINER_PROBE_TLS:
    core.v1.GRPCAction: [mode]
  H2C_CONTAINER_PROBE:
    core.v1.HTTPGetAction: [protocol]
  HOSTNAME_OVERRIDE:
    core.v1.PodSpec: [hostnameOverride]
  HPA_CONFIGURABLE_TOLERANCE:
    autoscaling.v2.HPAScalingRules: [tolerance]
  IMAGE_VOLUME_WITH_DIGEST:
    core.v1.VolumeMountStatus: [volumeStatus]
  IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING:
    core.v1.PodStatus: [allocatedResources, resources]
  IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION:
    core.v1.NodeSpec: [podPreemptionPolicy]
  KUBELET_IN_USER_NAMESPACE:
    core.v1.NodeSystemInfo: [runningInUserNamespace]
  MAX_UNAVAILABLE_STATEFUL_SET:
    apps.v1.RollingUpdateStatefulSetStrategy: [maxUnavailable]
  MUTABLE_CSI_NODE_ALLOCATABLE_COUNT:
    storage.v1.CSIDriverSpec: [nodeAllocatableUpdatePeriodSeconds]
    storage.v1.VolumeError: [errorCode]
  NODE_DECLARED_FEATURES:
    core.v1.NodeStatus: [declaredFeatures]
  POD_CERTIFICATE_REQUEST:
    core.v1.VolumeProjection: [podCertificate]
  RESOURCE_HEALTH_STATUS:
    core.v1.ContainerStatus: [allocatedResourcesStatus]
  VOLUME_BIND_MOUNT_OPTIONS:
    core.v1.VolumeMount: [bindMountOptions]
  VOLUME_LIMIT_SCALING:
    storage.v1.CSIDriverSpec: [preventPodSchedulingIfMissing]
  WORKLOAD_WITH_JOB:
    batch.v1.JobSpec: [scheduling]
