# How the stable API differs between the releases that Kaptan can serve. What is not listed here is
# part of every release. Types are named by their Go package, such as core.v1.PodSpec.

# The kinds and fields that a release added, and the fields that it removed. In other releases,
# such a kind is not served and such a field is unknown.
releases:
  "1.35":
    added:
      apiextensions.v1.CustomResourceDefinitionCondition: [observedGeneration]
      apiextensions.v1.CustomResourceDefinitionStatus: [observedGeneration]
      core.v1.NodeStatus: [declaredFeatures]
      core.v1.PodCertificateProjection: [userAnnotations]
      core.v1.PodStatus: [allocatedResources, resources]
      storage.v1.CSIDriverSpec: [serviceAccountTokenInSecrets]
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

# The fields of each FeatureGate. A release that does not enable the gate knows these fields, but
# drops them from the objects that it stores.
gates:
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
  DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS:
    apps.v1.DeploymentStatus: [terminatingReplicas]
    apps.v1.ReplicaSetStatus: [terminatingReplicas]
  DRA_CONSUMABLE_CAPACITY:
    resource.v1.AllocatedDeviceStatus: [shareID]
    resource.v1.Device: [allowMultipleAllocations]
    resource.v1.DeviceCapacity: [requestPolicy]
    resource.v1.DeviceConstraint: [distinctAttribute]
    resource.v1.DeviceRequestAllocationResult: [consumedCapacity, shareID]
    resource.v1.DeviceSubRequest: [capacity]
    resource.v1.ExactDeviceRequest: [capacity]
  DRA_DEVICE_BINDING_CONDITIONS:
    resource.v1.AllocationResult: [allocationTimestamp]
    resource.v1.Device: [bindingConditions, bindingFailureConditions, bindsToNode]
    resource.v1.DeviceRequestAllocationResult: [bindingConditions, bindingFailureConditions]
  DRA_DEVICE_TAINTS:
    resource.v1.Device: [taints]
  DRA_EXTENDED_RESOURCE:
    core.v1.PodStatus: [extendedResourceClaimStatus]
    resource.v1.DeviceClassSpec: [extendedResourceName]
  DRA_LIST_TYPE_ATTRIBUTES:
    resource.v1.DeviceAttribute: [bools, ints, strings, versions]
  DRA_NODE_ALLOCATABLE_RESOURCES:
    core.v1.PodStatus: [nodeAllocatableResourceClaimStatuses]
    resource.v1.Device: [nodeAllocatableResourceMappings]
  DRA_PARTITIONABLE_DEVICES:
    resource.v1.Device: [allNodes, consumesCounters, nodeName, nodeSelector]
    resource.v1.ResourceSliceSpec: [perDeviceNodeSelection, sharedCounters]
  ENV_FILES:
    core.v1.EnvVarSource: [fileKeyRef]
  GENERIC_WORKLOAD:
    core.v1.PodSpec: [schedulingGroup]
  HOSTNAME_OVERRIDE:
    core.v1.PodSpec: [hostnameOverride]
  HPA_CONFIGURABLE_TOLERANCE:
    autoscaling.v2.HPAScalingRules: [tolerance]
  IMAGE_VOLUME_WITH_DIGEST:
    core.v1.VolumeMountStatus: [volumeStatus]
  IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING:
    core.v1.PodStatus: [allocatedResources, resources]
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
  VOLUME_LIMIT_SCALING:
    storage.v1.CSIDriverSpec: [preventPodSchedulingIfMissing]
