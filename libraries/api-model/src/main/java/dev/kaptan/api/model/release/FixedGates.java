package dev.kaptan.api.model.release;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The feature gates of the supported releases that are no {@link FeatureGate}, so that Kaptan has
 * no switch for them.
 */
public final class FixedGates {
    /** On in every supported release, and without a name in the newest. */
    private static final String REMOVED =
            """
            AnonymousAuthConfigurableEndpoints AnyVolumeDataSource APIServerTracing
            AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache ComponentSLIs
            ConsistentListFromCache CronJobsScheduledAnnotation CSIMigrationPortworx
            HonorPVReclaimPolicy JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy
            LoadBalancerIPMode LogarithmicScaleDown MemoryManager OrderedNamespaceDeletion
            PodIndexLabel PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
            PreventStaticPodAPIReferences ProbeHostPodSecurityStandards RelaxedDNSSearchValidation
            ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints
            ServiceTrafficDistribution SidecarContainers SizeMemoryBackedVolumes
            StatefulSetAutoDeletePVC StreamingCollectionEncodingToJSON
            StreamingCollectionEncodingToProtobuf StrictCostEnforcementForVAP
            StrictCostEnforcementForWebhooks StructuredAuthenticationConfiguration
            StructuredAuthorizationConfiguration TopologyAwareHints ValidatingAdmissionPolicy
            """;

    private static final String SINCE_1_34 =
            """
            AggregatedDiscoveryRemoveBetaType AllowParsingUserUIDFromCertAuth APIResponseCompression
            APIServerIdentity ContainerCheckpoint ContextualLogging CPUManagerPolicyBetaOptions
            CPUManagerPolicyOptions CRDValidationRatcheting CustomResourceFieldSelectors
            DeclarativeValidation DetectCacheInconsistency DisableAllocatorDualWrite
            DisableCPUQuotaWithExclusiveCPUs DisableNodeKubeProxyVersion DRAAdminAccess
            DRAPrioritizedList DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout
            DynamicResourceAllocation ExecProbeTimeout ExternalServiceAccountTokenSigner
            GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority ImageMaximumGCAge
            InOrderInformers InPlacePodVerticalScaling JobManagedBy KubeletCgroupDriverFromCRI
            KubeletFineGrainedAuthz KubeletPodResourcesDynamicResources KubeletPodResourcesGet
            KubeletPodResourcesListUseActivePods KubeletPSI KubeletSeparateDiskGC
            KubeletServiceAccountTokenForCredentialProviders KubeletTracing ListFromCacheSnapshot
            LoggingBetaOptions MatchLabelKeysInPodAffinity MatchLabelKeysInPodTopologySpread
            MatchLabelKeysInPodTopologySpreadSelectorMerge MultiCIDRServiceAllocator
            NFTablesProxyMode NodeInclusionPolicyInPodTopologySpread NodeSwap OpenAPIEnums
            PodDeletionCost PodLevelResources PodObservedGenerationTracking
            PodReadyToStartContainersCondition PodSchedulingReadiness PortForwardWebsockets
            PreferSameTrafficDistribution ProcMountType RecoverVolumeExpansionFailure
            RecursiveReadOnlyMounts RelaxedEnvironmentVariableValidation
            ReloadKubeletServerCertificateFile RemoteRequestHeaderUID RotateKubeletServerCertificate
            SchedulerAsyncPreemption SchedulerPopFromBackoffQ SELinuxChangePolicy
            SELinuxMountReadWriteOncePod SeparateTaintEvictionController
            ServiceAccountNodeAudienceRestriction ServiceAccountTokenJTI
            ServiceAccountTokenNodeBinding ServiceAccountTokenNodeBindingValidation
            ServiceAccountTokenPodNodeInfo SizeBasedListCostEstimate
            StatefulSetSemanticRevisionComparison StorageNamespaceIndex StorageVersionHash
            StructuredAuthenticationConfigurationEgressSelector SupplementalGroupsPolicy
            SystemdWatchdog TokenRequestServiceAccountUIDValidation TopologyManagerPolicyBetaOptions
            TopologyManagerPolicyOptions TranslateStreamCloseWebsocketRequests
            UnauthenticatedHTTP2DOSMitigation UserNamespacesSupport VolumeAttributesClass WatchList
            WindowsGracefulNodeShutdown WinDSR WinOverlay
            """;

    private static final String SINCE_1_35 =
            """
            AuthorizePodWebsocketUpgradeCreatePermission InformerResourceVersion
            InOrderInformersBatchProcess KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages
            OpportunisticBatching StructuredAuthenticationConfigurationJWKSMetrics WatchListClient
            """;

    private static final String SINCE_1_36 =
            """
            AllowServiceExternalIPs AtomicFIFO ClientsAllowCARotation ClientsAllowTLSCacheGC
            CustomCPUCFSQuotaPeriod DeclarativeValidationBeta ExtendWebSocketsToKubelet NodeLogQuery
            PLEGOnDemandRelist ReloadKubeletClientCAFile ResourceHealthStatusMessage
            ServiceCIDRStatusFieldWiping StaleControllerConsistencyDaemonSet
            StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet
            StaleControllerConsistencyStatefulSet UnknownVersionInteroperabilityProxy
            UnlockWhileProcessingFIFO WatchCacheInitializationPostStartHook
            """;

    private static final String SINCE_1_37 =
            """
            ConcurrentWatchObjectDecode EtcdRangeStream
            ExcludeAdmissionWebhookVirtualResources HPAOptimizedSelectorStore HugepageAwareEviction
            KubeProxyIPVS ManifestBasedAdmissionControlConfig MemoryQoS NFTablesNetlink
            NodeControllerLeaseCircuitBreaker PodsAPI SELinuxMount StaleControllerConsistencyHPA
            StorageCapacityScoring WebhookRoundTripLoadBalancing
            """;

    private static final String OFF =
            """
            AllAlpha AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
            AllowOverwriteTerminationGracePeriodSeconds AllowServiceLBStatusOnNonLB
            APIServingWithRoutine CBORServingAndStorage ChangeContainerStatusOnKubeletRestart
            ClientsAllowCBOR ClientsPreferCBOR CloudControllerManagerWatchBasedRoutesReconciliation
            CloudControllerManagerWebhook CompositePodGroup
            ConsistentListFromCacheSkipTimeoutFallback
            ControllerManagerReleaseLeaderElectionLockOnExit CPUCFSQuotaPeriod
            CPUManagerPolicyAlphaOptions CRIListStreaming DeclarativeValidationTakeover
            DefaultPodSysctls DRAFractionalCapacityRange
            DRAResourcePoolStatus DRAWorkloadResourceClaims EventedPLEG
            GangScheduling GitRepoVolumeDriver InPlacePodVerticalScalingAllocatedStatus
            InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory
            InPlacePodVerticalScalingMemoryBackedVolumes InterPodAffinityHostnameFastPath
            InTreePluginPortworxUnregister KMSv1 KubeletAllocatedPodsEndpoint
            KubeletRegistrationGetOnExistsOnly KubeProxyNFTablesLocalhostNodePorts
            LocalStorageCapacityIsolationFSQuotaMonitoring LoggingAlphaOptions MutablePVNodeAffinity
            NodeLifecycleConditions PodAndContainerStatsFromCRI PodGroupPreemptionPolicy
            PodLevelResourceManagers PodLogsQuerySplitStreams QOSReserved
            ReduceDefaultCrashLoopBackOffDecay RuntimeClassInImageCriAPI RuntimeClassInImageCriApi
            SchedulerAsyncAPICalls SchedulerPreQueueingHints SeparateCacheWatchRPC
            ShardedListAndWatch StatefulSetRecreateStrategy StorageVersionAPI
            TopologyAwareWorkloadScheduling TopologyManagerPolicyAlphaOptions
            UserNamespacesHostNetworkSupport UserNamespacesPodSecurityStandards
            WatchFromStorageWithoutResourceVersion WindowsCPUAndMemoryAffinity WindowsHostNetwork
            WorkloadAwarePreemption
            """;

    private static final Map<KubernetesRelease, String> ENABLED_SINCE =
            Map.of(
                    KubernetesRelease.V1_34,
                    SINCE_1_34,
                    KubernetesRelease.V1_35,
                    SINCE_1_35,
                    KubernetesRelease.V1_36,
                    SINCE_1_36,
                    KubernetesRelease.V1_37,
                    SINCE_1_37);

    private FixedGates() {}

    /**
     * Returns the names of those that a release enables by default, and that the newest still has.
     */
    public static Set<String> enabledIn(KubernetesRelease release) {
        return ENABLED_SINCE.entrySet().stream()
                .filter(since -> release.isAtLeast(since.getKey()))
                .flatMap(since -> names(since.getValue()).stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether a release enables the gate, or nothing if it is none of these. */
    public static Optional<Boolean> defaultOf(String name, KubernetesRelease release) {
        if (names(REMOVED).contains(name) || enabledIn(release).contains(name)) {
            return Optional.of(true);
        }
        boolean known =
                names(OFF).contains(name)
                        || enabledIn(KubernetesRelease.ALL.getLast()).contains(name);
        return known ? Optional.of(false) : Optional.empty();
    }

    private static List<String> names(String text) {
        return List.of(text.split("\\s+"));
    }
}
