package dev.kaptan.agent.spec;

import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Accessors for Pod properties that several parts of the agent need. */
public final class PodAccessors {

    /** Upstream's default of {@code terminationGracePeriodSeconds}. */
    private static final long DEFAULT_GRACE_SECONDS = 30;

    /** Caps grace periods at 100 years, so that deadlines in nanoseconds do not overflow. */
    private static final long MAX_GRACE_SECONDS = 3_155_760_000L;

    /** The minimum priority of critical Pods. */
    public static final int SYSTEM_CRITICAL = 2_000_000_000;

    /** Priority of the class {@code system-node-critical}. */
    private static final int SYSTEM_NODE_CRITICAL = 2_000_001_000;

    /** The annotation that holds a Pod's source, which is {@code file} for a static Pod. */
    public static final String CONFIG_SOURCE = "kubernetes.io/config.source";

    /** Annotation of a mirror Pod, which holds the UID of its static Pod. */
    public static final String CONFIG_MIRROR = "kubernetes.io/config.mirror";

    /** The {@link #CONFIG_SOURCE} of a mirror Pod that shows a part of Kaptan's own process. */
    public static final String PROCESS_SOURCE = "kaptan";

    private PodAccessors() {}

    /**
     * Returns whether this is a static Pod. Users can forge the source annotation, so the UID is
     * also checked: a static Pod's UID has no hyphens, unlike the UUIDs that the API server
     * assigns.
     */
    public static boolean isStatic(Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        return annotations != null
                && annotations.containsKey(CONFIG_SOURCE)
                && !uid(pod).contains("-");
    }

    public static PodIdentity identity(Pod pod) {
        var meta = pod.getMetadata();
        return new PodIdentity(meta.getNamespace(), meta.getName(), meta.getUid());
    }

    public static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    /** Formats a Pod as {@code name_namespace(uid)}, as in the kubelet's messages. */
    public static String format(Pod pod) {
        var meta = pod.getMetadata();
        return "%s_%s(%s)".formatted(meta.getName(), meta.getNamespace(), meta.getUid());
    }

    public static boolean usesHostNetwork(Pod pod) {
        return Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    /** Returns whether the Pod has at least {@code system-node-critical} priority. */
    public static boolean isNodeCritical(Pod pod) {
        var priority = pod.getSpec().getPriority();
        return priority != null && priority >= SYSTEM_NODE_CRITICAL;
    }

    /**
     * Returns whether the Pod is exempt from eviction: it is a static Pod or has system-critical
     * priority.
     */
    public static boolean isCritical(Pod pod) {
        var priority = pod.getSpec().getPriority();
        return isStatic(pod) || (priority != null && priority >= SYSTEM_CRITICAL);
    }

    public static boolean isDeleted(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    public static boolean isTerminal(Pod pod) {
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    /** Returns the deletion grace period if set, otherwise the one from the spec. */
    public static Duration gracePeriod(Pod pod) {
        var deletion = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (isDeleted(pod) && deletion != null) {
            return gracePeriod(deletion);
        }
        var spec = pod.getSpec().getTerminationGracePeriodSeconds();
        return gracePeriod(spec == null ? DEFAULT_GRACE_SECONDS : spec);
    }

    /** Converts seconds to a duration, clamped so that deadlines do not overflow. */
    public static Duration gracePeriod(long seconds) {
        return Duration.ofSeconds(Math.clamp(seconds, 0L, MAX_GRACE_SECONDS));
    }

    /** Returns the status of the named init, regular or ephemeral container. */
    public static Optional<ContainerStatus> status(Pod pod, String container) {
        var status = pod.getStatus();
        return status == null
                ? Optional.empty()
                : Stream.of(
                                status.getInitContainerStatuses(),
                                status.getContainerStatuses(),
                                status.getEphemeralContainerStatuses())
                        .flatMap(List::stream)
                        .filter(each -> each.getName().equals(container))
                        .findFirst();
    }

    /** Returns the Pod's {@code status.startTime}, or null if it is not set yet. */
    public static @Nullable Instant startTime(Pod pod) {
        var status = pod.getStatus();
        return status == null || status.getStartTime() == null
                ? null
                : Instant.parse(status.getStartTime());
    }

    /**
     * Returns the address at which the Pod's containers listen, or null if it has none.
     *
     * @param sandbox the Pod's latest sandbox
     */
    public static @Nullable String address(Pod pod, @Nullable Sandbox sandbox, String hostIp) {
        if (usesHostNetwork(pod)) {
            return hostIp;
        }
        return sandbox == null ? null : sandbox.ip();
    }

    /** Like {@link #address}, for all IP families. */
    public static List<String> addresses(Pod pod, @Nullable Sandbox sandbox, List<String> hostIps) {
        if (usesHostNetwork(pod)) {
            return hostIps;
        }
        return sandbox == null ? List.of() : sandbox.ips();
    }

    /** Returns whether a ResourceClaim provides an extended resource of the Pod (KEP-5004). */
    public static boolean isProvidedByClaim(Pod pod, String resource) {
        var claim =
                pod.getStatus() == null ? null : pod.getStatus().getExtendedResourceClaimStatus();
        return claim != null
                && claim.getRequestMappings().stream()
                        .anyMatch(mapping -> resource.equals(mapping.getResourceName()));
    }

    /**
     * Returns the volumes that a container uses. Like the kubelet, the agent ignores the others.
     */
    public static List<Volume> usedVolumes(Pod pod) {
        var names = new HashSet<String>();
        for (var container : PodContainer.allWithEphemeral(pod)) {
            container.spec().getVolumeMounts().forEach(mount -> names.add(mount.getName()));
            container.spec().getVolumeDevices().forEach(device -> names.add(device.getName()));
        }
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> names.contains(volume.getName()))
                .toList();
    }
}
