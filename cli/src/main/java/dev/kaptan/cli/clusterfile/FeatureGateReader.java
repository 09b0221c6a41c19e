package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.envtest.ApiSelectionFlags;

import java.util.Set;

/** Accepts the feature gates of a file that change nothing in a release, and refuses the others. */
record FeatureGateReader(KubernetesRelease release) {
    /** Upstream's gates that are off in the newest release, and that Kaptan has no switch for. */
    private static final Set<String> OFF =
            Set.of(
                    """
                    AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
                    AllowOverwriteTerminationGracePeriodSeconds APIServingWithRoutine
                    CBORServingAndStorage ChangeContainerStatusOnKubeletRestart
                    CloudControllerManagerWatchBasedRoutesReconciliation
                    CloudControllerManagerWebhook CompositePodGroup
                    ConsistentListFromCacheSkipTimeoutFallback
                    ControllerManagerReleaseLeaderElectionLockOnExit CPUManagerPolicyAlphaOptions
                    CRIListStreaming DeclarativeValidationTakeover DefaultPodSysctls
                    DRAResourcePoolStatus DRAWorkloadResourceClaims EventedPLEG
                    GitRepoVolumeDriver InPlacePodVerticalScalingExclusiveCPUs
                    InPlacePodVerticalScalingExclusiveMemory
                    InPlacePodVerticalScalingMemoryBackedVolumes InterPodAffinityHostnameFastPath
                    KMSv1 KubeletAllocatedPodsEndpoint KubeletRegistrationGetOnExistsOnly
                    KubeProxyNFTablesLocalhostNodePorts
                    LocalStorageCapacityIsolationFSQuotaMonitoring LoggingAlphaOptions
                    MutablePVNodeAffinity NodeLifecycleConditions PodAndContainerStatsFromCRI
                    PodGroupPreemptionPolicy PodLevelResourceManagers PodLogsQuerySplitStreams
                    QOSReserved ReduceDefaultCrashLoopBackOffDecay RuntimeClassInImageCriApi
                    SchedulerAsyncAPICalls SchedulerPreQueueingHints SeparateCacheWatchRPC
                    ShardedListAndWatch StatefulSetRecreateStrategy StorageVersionAPI
                    TopologyAwareWorkloadScheduling TopologyManagerPolicyAlphaOptions
                    UserNamespacesHostNetworkSupport WindowsCPUAndMemoryAffinity
                    WindowsHostNetwork
                    """
                            .split("\\s+"));

    /** It lets a kubelet run without root, which Kaptan's agent does in every release. */
    private static final String WITHOUT_ROOT = "KubeletInUserNamespace";

    void read(String gate, boolean on, FileField field) {
        if (on && gate.equals(WITHOUT_ROOT)) {
            return;
        }
        if (ApiSelectionFlags.knowsGate(gate)) {
            try {
                ApiSelectionFlags.requireDefault(release, gate, on);
            } catch (IllegalArgumentException e) {
                field.refuse("is not supported: " + e.getMessage());
            }
        } else if (on == OFF.contains(gate) || gate.equals("AllBeta")) {
            field.refuse(
                    "is not supported: kaptan up cannot turn %s %s"
                            .formatted(gate, on ? "on" : "off"));
        } else if (on) {
            field.note("has no effect: %s is on by default, or no longer exists".formatted(gate));
        }
    }
}
