# The feature gates that the newest release enables by default. docs/reference/feature-gates.md is generated from this file.

# Each with a class that implements it.
implemented:
  AggregatedDiscoveryRemoveBetaType: AggregatedDiscoveryFormat
  AllowParsingUserUIDFromCertAuth: ClientCertificateVerifier
  AllowServiceExternalIPs: ServiceTrafficValidation
  AllowUnsafeMalformedObjectDeletion: DeleteHandler
  APIResponseCompression: DocumentResponseWriter
  APIServerIdentity: IdentityLease
  AuthorizePodWebsocketUpgradeCreatePermission: PodStreamResolver
  ClearingNominatedNodeNameAfterBinding: BindingSubresource
  ClusterTrustBundle: ClusterTrustBundleStrategy
  ClusterTrustBundleProjection: CertificateProjector
  ComponentFlagz: DebugEndpoints
  ComponentStatusz: DebugEndpoints
  ConstrainedImpersonation: ImpersonationMode
  ContainerRestartRules: ContainerRestartRules
  CRDObservedGenerationTracking: DisabledFields
  CRDValidationRatcheting: CorrelatedValue
  CSIServiceAccountTokenSecrets: CsiDriverPolicy
  CustomResourceFieldSelectors: SelectableFieldIndex
  DeploymentReplicaSetTerminatingReplicas: DeploymentStatusCalculator
  DisableAllocatorDualWrite: IpAddressAllocationStore
  DisableNodeKubeProxyVersion: NodeObjectFactory
  DRAAdminAccess: DeviceRequestAdmission
  DRAConsumableCapacity: SharedCapacityTracker
  DRADeviceBindingConditions: BindingConditions
  DRADeviceTaintRules: TaintRuleApplier
  DRADeviceTaints: DeviceTaintEvictionController
  DRAExtendedResource: ExtendedResourceLookup
  DRAPartitionableDevices: ResourcePool
  DRAPrioritizedList: ParsedDeviceRequest
  DRAResourceClaimDeviceStatus: ResourceClaimStatusValidation
  DRAResourceClaimGranularStatusAuthorization: ClaimStatusAuthorization
  DRASchedulerFilterTimeout: DeviceSearchBudget
  DynamicResourceAllocation: DynamicResources
  EnvFiles: EnvFile
  ExcludeAdmissionWebhookVirtualResources: ReviewHandler
  ExecProbeTimeout: ProbeOrHookRunner
  ExtendWebSocketsToKubelet: StreamUpgrade
  GracefulNodeShutdown: NodeShutdownManager
  GracefulNodeShutdownBasedOnPodPriority: ShutdownGracePeriods
  HostnameOverride: SandboxSpecFactory
  HPAConfigurableTolerance: ScalingTolerance
  HPAGeneration: AutoscalerStatusCalculator
  HPAScaleToZero: AutoscalerPlanner
  ImageVolume: ImageVolumePlugin
  InPlacePodLevelResourcesVerticalScaling: PodResizeStrategy
  InPlacePodVerticalScaling: PodAllocation
  InPlacePodVerticalScalingInitContainers: PodResizeStrategy
  JobManagedBy: JobController
  KubeletCgroupDriverFromCRI: CriCgroupParent
  KubeletEnsureSecretPulledImages: ImagePullRecords
  KubeletFineGrainedAuthz: KubeletPermission
  KubeletInUserNamespace: NodeObjectFactory
  KubeletTracing: PodTracer
  ListFromCacheSnapshot: PagedSnapshots
  MatchLabelKeysInPodAffinity: MatchLabelKeys
  MatchLabelKeysInPodTopologySpread: MatchLabelKeys
  MatchLabelKeysInPodTopologySpreadSelectorMerge: MatchLabelKeys
  MaxUnavailableStatefulSet: StatefulSetPlanner
  MultiCIDRServiceAllocator: ServiceRanges
  MutablePodResourcesForSuspendedJobs: JobStrategy
  MutableSchedulingDirectivesForSuspendedJobs: JobSync
  MutatingAdmissionPolicy: MutatingPolicyAdmission
  NativeHistograms: NativeHistograms
  NFTablesProxyMode: NftTableSyncer
  NodeControllerLeaseCircuitBreaker: NodeLifecycleController
  NodeInclusionPolicyInPodTopologySpread: TopologySpreadCounts
  NominatedNodeNameForExpectation: BindingAttempt
  OpenAPIEnums: SchemaOverlay
  PersistentVolumeClaimUnusedSinceTime: UnusedClaimController
  PodCertificateRequest: PodCertificateRequestStrategy
  PodDeletionCost: PodDeletionOrder
  PodLevelResources: PodLevelResources
  PodLevelResourcesFixDefaulting: PodLevelResources
  PodLevelResourcesFixKubeletQOSClass: PodQos
  PodObservedGenerationTracking: PodConditionGenerator
  PodReadyToStartContainersCondition: PodConditionGenerator
  PodSchedulingReadiness: PodSchedulingValidation
  PodTopologyLabelsAdmission: PodTopologyLabels
  PortForwardWebsockets: SpdyPortForwarder
  PreferSameTrafficDistribution: PodEndpointConverter
  ProcMountType: SecurityContextMerger
  RecoverVolumeExpansionFailure: CsiNodeExpander
  RecursiveReadOnlyMounts: ContainerSpecFactory
  RelaxedEnvironmentVariableValidation: ContainerEnvValidation
  RelaxedServiceNameValidation: ServiceStrategy
  RemoteRequestHeaderUID: RemoteUserHeaders
  RestartAllContainersOnContainerExits: ContainerDecision
  RotateKubeletServerCertificate: NodeCertificateRequester
  SchedulerAsyncPreemption: BindingCycle
  SeparateTaintEvictionController: TaintEvictionController
  ServiceAccountNodeAudienceRestriction: TokenAudienceRestriction
  ServiceAccountTokenJTI: TokenClaims
  ServiceAccountTokenNodeBinding: TokenSubresource
  ServiceAccountTokenNodeBindingValidation: ServiceAccountTokenService
  ServiceAccountTokenPodNodeInfo: TokenSubresource
  ServiceCIDRStatusFieldWiping: ServiceCidrStrategy
  StorageVersionHash: DiscoveryDocuments
  StorageVersionMigrator: StorageVersionMigrationController
  StrictIPCIDRValidation: IpFields
  SupplementalGroupsPolicy: SecurityContextMerger
  TokenRequestServiceAccountUIDValidation: TokenSubresource
  TranslateStreamCloseWebsocketRequests: ChannelProtocol
  UserNamespacesSupport: SandboxSpecFactory
  VolumeAttributesClass: AttributesClassProtectionController
  VolumeLimitScaling: NodeVolumeLimits
  WatchCacheInitializationPostStartHook: HealthCheckRunner
  WatchList: WatchStream
  WatchListCompression: WatchGzipStream
  WebhookRoundTripLoadBalancing: WebhookEndpointResolver

# The others, by reason.
missing:
  They change how upstream's code works inside, not its API:
    [ConcurrentWatchObjectDecode, DeclarativeValidation, DeclarativeValidationBeta, DetectCacheInconsistency,
     EtcdRangeStream, HPAOptimizedSelectorStore, NFTablesNetlink, OpportunisticBatching, PLEGOnDemandRelist,
     SchedulerPopFromBackoffQ, StaleControllerConsistencyDaemonSet, StaleControllerConsistencyHPA,
     StaleControllerConsistencyJob, StaleControllerConsistencyReplicaSet, StaleControllerConsistencyStatefulSet,
     StorageNamespaceIndex]
  They belong to client-go, klog or kube-proxy:
    [AtomicFIFO, ClientsAllowCARotation, ClientsAllowTLSCacheGC, ContextualLogging, InformerResourceVersion,
     InOrderInformers, InOrderInformersBatchProcess, KubeProxyIPVS, LoggingBetaOptions, UnlockWhileProcessingFIFO,
     WatchListClient]
  Nodes run Linux:
    [WindowsGracefulNodeShutdown, WinDSR, WinOverlay]
  SELinux is not supported:
    [SELinuxChangePolicy, SELinuxMount, SELinuxMountReadWriteOncePod]
  The agent has no CPU or topology manager:
    [CPUManagerPolicyBetaOptions, CPUManagerPolicyOptions, DisableCPUQuotaWithExclusiveCPUs,
     TopologyManagerPolicyBetaOptions, TopologyManagerPolicyOptions]
  The agent lacks these APIs and statistics:
    [ContainerCheckpoint, KubeletPodResourcesDynamicResources, KubeletPodResourcesGet,
     KubeletPodResourcesListUseActivePods, KubeletPSI, NodeLogQuery, PodsAPI]
  The agent lacks these settings and integrations:
    [CustomCPUCFSQuotaPeriod, HugepageAwareEviction, ImageMaximumGCAge, KubeletCrashLoopBackOffMax,
     KubeletSeparateDiskGC, KubeletServiceAccountTokenForCredentialProviders, MemoryQoS,
     NodeSwap, SystemdWatchdog]
  The API accepts the fields, but the agent does not update them:
    [MutableCSINodeAllocatableCount, ResourceHealthStatus, ResourceHealthStatusMessage]
  A renewal of certificates restarts the agent instead:
    [ReloadKubeletClientCAFile, ReloadKubeletServerCertificateFile]
  The scheduler checks declared features, but a resize does not:
    [NodeDeclaredFeatures]
  The API server lacks these settings and metrics:
    [ExternalServiceAccountTokenSigner, ManifestBasedAdmissionControlConfig,
     StructuredAuthenticationConfigurationEgressSelector, StructuredAuthenticationConfigurationJWKSMetrics]
  All API servers of a cluster serve one release:
    [UnknownVersionInteroperabilityProxy]
  Every request takes one seat:
    [SizeBasedListCostEstimate]
  Storage capacity filters nodes, but does not rank them:
    [StorageCapacityScoring]
  Revisions are compared as stored, without newer defaults:
    [StatefulSetSemanticRevisionComparison]
  A rate limit for HTTP/2 frames takes its place:
    [UnauthenticatedHTTP2DOSMitigation]
