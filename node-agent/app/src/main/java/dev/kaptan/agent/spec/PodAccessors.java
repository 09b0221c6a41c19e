package dev.kaptan.agent.spec;

import dev.kaptan.runtime.PodIdentity;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Facts of a Pod that several parts of the agent ask for. */
public final class PodAccessors {

    /** Upstream's default of {@code terminationGracePeriodSeconds}. */
    private static final long DEFAULT_GRACE_SECONDS = 30;

    /** A hundred years: the API takes any number of seconds, but deadlines are nanoseconds. */
    private static final long LONGEST_GRACE_SECONDS = 3_155_760_000L;

    /** The least priority of critical Pods. */
    public static final int SYSTEM_CRITICAL = 2_000_000_000;

    /** Priority of the class {@code system-node-critical}. */
    private static final int SYSTEM_NODE_CRITICAL = 2_000_001_000;

    /** Annotation of a Pod that comes from elsewhere than the API: {@code file}. */
    public static final String CONFIG_SOURCE = "kubernetes.io/config.source";

    /** Annotation of an object of the API that shows such a Pod: that one's uid. */
    public static final String CONFIG_MIRROR = "kubernetes.io/config.mirror";

    private PodAccessors() {}

    /**
     * Whether the node runs it by itself, as a file says. Users may write the same annotation, but
     * not the uid: the API gives UUIDs, and a static Pod has a hash without hyphens.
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

    /** {@code name_namespace(uid)}, the form in upstream's messages. */
    public static String format(Pod pod) {
        var meta = pod.getMetadata();
        return "%s_%s(%s)".formatted(meta.getName(), meta.getNamespace(), meta.getUid());
    }

    public static boolean hostNetwork(Pod pod) {
        return Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    /** Whether the node cannot do without it: it has at least that class's priority. */
    public static boolean nodeCritical(Pod pod) {
        var priority = pod.getSpec().getPriority();
        return priority != null && priority >= SYSTEM_NODE_CRITICAL;
    }

    /**
     * Whether it never has to make room for others: it is critical for the whole cluster, or
     * nothing would start it elsewhere.
     */
    public static boolean critical(Pod pod) {
        var priority = pod.getSpec().getPriority();
        return isStatic(pod) || (priority != null && priority >= SYSTEM_CRITICAL);
    }

    public static boolean deleted(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    public static boolean terminal(Pod pod) {
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    /** Time to end in: that of the deletion, else that of the specification. */
    public static Duration grace(Pod pod) {
        var deletion = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (deleted(pod) && deletion != null) {
            return grace(deletion);
        }
        var spec = pod.getSpec().getTerminationGracePeriodSeconds();
        return grace(spec == null ? DEFAULT_GRACE_SECONDS : spec);
    }

    /** So many seconds, within what deadlines can be computed of. */
    public static Duration grace(long seconds) {
        return Duration.ofSeconds(Math.clamp(seconds, 0L, LONGEST_GRACE_SECONDS));
    }

    /** What the API has of a container of any role. */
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

    /** When the node first saw the Pod, or null before the first status. */
    public static @Nullable Instant startTime(Pod pod) {
        var status = pod.getStatus();
        return status == null || status.getStartTime() == null
                ? null
                : Instant.parse(status.getStartTime());
    }
}
