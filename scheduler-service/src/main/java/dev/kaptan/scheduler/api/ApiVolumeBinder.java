package dev.kaptan.scheduler.api;

import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.scheduler.loop.SlowReservation;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.volume.VolumeLookup;
import dev.kaptan.scheduler.volume.VolumeRequirements;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Binds the PersistentVolumeClaims of a Pod. For each claim, it pre-binds a volume or sets the
 * selected Node, then waits until all are bound. Writes are conditional on the resourceVersion, so
 * two Pods that share a claim cannot assign it to different Nodes.
 */
public final class ApiVolumeBinder implements ReservePlugin {

    /**
     * How long to wait for claims to be bound, equal to upstream's default {@code
     * bindTimeoutSeconds}.
     */
    private static final Duration BIND_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration INITIAL_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(500);
    private static final String MERGE = "application/merge-patch+json";

    private final KubernetesClient client;
    private final RawApiRequestSender requests;
    private final VolumeLookup lookup;
    private final Function<String, @Nullable NodeDescription> nodes;
    private final Predicate<PodInfo> exists;
    private final InstantSource clock;

    /**
     * Creates the binder.
     *
     * @param nodes looks up a Node by name
     * @param exists polled while waiting for a Pod's volumes; false aborts the wait
     */
    public ApiVolumeBinder(
            KubernetesClient client,
            VolumeLookup lookup,
            Function<String, @Nullable NodeDescription> nodes,
            Predicate<PodInfo> exists,
            InstantSource clock) {
        this.client = client;
        this.requests = new RawApiRequestSender(client);
        this.lookup = lookup;
        this.nodes = nodes;
        this.exists = exists;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "VolumeBinding";
    }

    @Override
    public @Nullable Reservation reserve(PodInfo info, String nodeName) {
        var pod = CachedPod.of(info);
        return pod.rules().claims().isEmpty()
                ? null
                : new SlowReservation() {
                    @Override
                    public boolean willWait() {
                        return !demand(pod).delayed().isEmpty();
                    }

                    @Override
                    public void preBind() {
                        bind(pod, nodeName);
                    }

                    /**
                     * Releases nothing: the Pod's next attempt uses the volumes that were bound.
                     */
                    @Override
                    public void unreserve() {}
                };
    }

    private void bind(CachedPod pod, String nodeName) {
        assign(demand(pod), nodeName);
        var deadline = Deadline.in(BIND_TIMEOUT, clock);
        var sent = new HashSet<String>();
        var wait = INITIAL_POLL_INTERVAL;
        var demand = demand(pod);
        for (; !demand.delayed().isEmpty(); demand = demand(pod)) {
            requireSelectedNodeKept(demand, sent);
            if (!exists.test(pod)) {
                throw new IllegalStateException("the Pod no longer exists");
            }
            pause(wait, deadline);
            wait = Backoff.doubled(wait, MAX_POLL_INTERVAL);
        }
        requireReachable(demand, nodeName);
    }

    /**
     * Throws if the Node cannot access a bound volume, which a provisioner may have created
     * elsewhere.
     */
    private void requireReachable(VolumeRequirements demand, String nodeName) {
        var node = nodes.apply(nodeName);
        if (node == null || !demand.isAccessibleFrom(node)) {
            throw new IllegalStateException(
                    "pv node affinity doesn't match node \"" + nodeName + "\"");
        }
    }

    private VolumeRequirements demand(CachedPod pod) {
        var demand = lookup.of(pod);
        if (demand.rejection() != null) {
            throw new IllegalStateException(demand.rejection());
        }
        return demand;
    }

    private void assign(VolumeRequirements demand, String nodeName) {
        if (demand.delayed().isEmpty()) {
            return;
        }
        var node = nodes.apply(nodeName);
        var choices = node == null ? null : demand.choose(node);
        if (choices == null) {
            throw new IllegalStateException("no volumes are available on node " + nodeName);
        }
        for (var choice : choices) {
            if (choice.volume() != null) {
                preBind(choice.volume(), choice.claim().claim());
            } else if (choice.claim().selectedNode() == null) {
                setSelectedNode(choice.claim().claim(), nodeName);
            }
        }
    }

    private void preBind(PersistentVolume volume, PersistentVolumeClaim claim) {
        patch(
                "/api/v1/persistentvolumes/" + volume.getMetadata().getName(),
                volume,
                StorageAnnotations.BOUND_BY_CONTROLLER,
                "yes",
                Map.of("claimRef", ObjectReferences.toVersion(claim)));
    }

    private void setSelectedNode(PersistentVolumeClaim claim, String nodeName) {
        var meta = claim.getMetadata();
        patch(
                "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                        .formatted(meta.getNamespace(), meta.getName()),
                claim,
                StorageAnnotations.SELECTED_NODE,
                nodeName,
                Map.of());
    }

    private void patch(
            String path, HasMetadata seen, String annotation, String value, Map<String, ?> spec) {
        var metadata =
                Map.of(
                        "resourceVersion",
                        seen.getMetadata().getResourceVersion(),
                        "annotations",
                        Map.of(annotation, value));
        var patch = Map.of("metadata", metadata, "spec", spec);
        requests.send("PATCH", path, MERGE, client.getKubernetesSerialization().asJson(patch));
    }

    /**
     * Throws if a provisioner has removed a claim's selected-node annotation to request
     * rescheduling.
     */
    private static void requireSelectedNodeKept(VolumeRequirements demand, Set<String> sent) {
        for (var late : demand.delayed()) {
            var name = late.claim().getMetadata().getName();
            if (late.selectedNode() != null) {
                sent.add(name);
            } else if (sent.contains(name)) {
                throw new IllegalStateException(
                        "selectedNode annotation reset for PVC \"" + name + "\"");
            }
        }
    }

    private static void pause(Duration wait, Deadline deadline) {
        try {
            if (!deadline.pause(wait)) {
                throw new IllegalStateException(
                        "volumes were not bound within " + BIND_TIMEOUT.toMinutes() + " minutes");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the scheduler is shutting down", stopping);
        }
    }
}
