package dev.kaptan.agent.staticpod;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Maintains a mirror Pod in the API for each static Pod, so that users can see it. */
public final class MirrorPodSyncer {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorPodSyncer.class);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final StaticPodSource pods;
    private final MirrorPodClient api;
    private final Supplier<? extends Collection<Pod>> bound;
    private final Supplier<@Nullable Node> node;
    private final Consumer<String> wake;
    private final InstantSource clock;

    /** When to retry each failed mirror Pod write, by namespace and name. */
    private final Map<String, Instant> retryAt = new HashMap<>();

    /** Creates and deletes mirror Pods. */
    public interface MirrorPodClient {
        void create(Pod mirror);

        /** Deletes this exact mirror Pod object, with no grace period. */
        void delete(Pod mirror);
    }

    /**
     * @param bound supplies all API Pods bound to the node, including mirror Pods
     * @param node supplies the Node, or null until it is known
     * @param wake receives the UID of each added or removed static Pod
     */
    public MirrorPodSyncer(
            StaticPodSource pods,
            MirrorPodClient api,
            Supplier<? extends Collection<Pod>> bound,
            Supplier<@Nullable Node> node,
            Consumer<String> wake,
            InstantSource clock) {
        this.pods = pods;
        this.api = api;
        this.bound = bound;
        this.node = node;
        this.wake = wake;
        this.clock = clock;
    }

    /** Rereads the manifests and updates the mirror Pods. */
    public void sync() {
        pods.reload().forEach(wake);
        var owner = node.get();
        if (owner != null) {
            mirrorAll(owner);
        }
    }

    /**
     * Deletes stale mirror Pods and creates missing ones, with at most one write per Pod in each
     * sync.
     */
    private void mirrorAll(Node owner) {
        var apiPods = bound.get();
        for (var object : apiPods) {
            boolean deleted = object.getMetadata().getDeletionTimestamp() != null;
            if (StaticPodSource.mirroredUid(object) != null
                    && (deleted || (pods.of(object) == null && !isOfProcess(object)))) {
                writeWithBackoff(object, api::delete);
            }
        }
        for (var pod : pods.all()) {
            if (apiPods.stream().noneMatch(object -> StaticPodSource.sameName(object, pod))) {
                writeWithBackoff(pod, own -> api.create(buildMirrorPod(own, owner)));
            }
        }
    }

    /** Writes a mirror Pod. A failure is logged and delays only this Pod's next write. */
    private void writeWithBackoff(Pod pod, Consumer<Pod> write) {
        var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
        if (clock.instant().isBefore(retryAt.getOrDefault(name, Instant.MIN))) {
            return;
        }
        try {
            write.accept(pod);
            retryAt.remove(name);
        } catch (RuntimeException e) {
            LOG.warn("Failed to write the mirror Pod of static Pod {}: {}", name, e.getMessage());
            retryAt.put(name, clock.instant().plus(RETRY));
        }
    }

    /** Builds the mirror Pod, without a UID and owned by the Node. */
    public static Pod buildMirrorPod(Pod pod, Node owner) {
        return new PodBuilder(pod)
                .editMetadata()
                .withUid(null)
                .withResourceVersion(null)
                .withGeneration(null)
                .addToAnnotations(PodAccessors.CONFIG_MIRROR, pod.getMetadata().getUid())
                .withOwnerReferences(
                        new OwnerReferenceBuilder()
                                .withApiVersion("v1")
                                .withKind("Node")
                                .withName(owner.getMetadata().getName())
                                .withUid(owner.getMetadata().getUid())
                                .withController(true)
                                .build())
                .endMetadata()
                .build();
    }

    /** Returns whether a mirror Pod shows a part of Kaptan's process, and so has no manifest. */
    public static boolean isOfProcess(Pod mirror) {
        return StaticPodSource.mirroredUid(mirror) != null
                && PodAccessors.PROCESS_SOURCE.equals(
                        mirror.getMetadata().getAnnotations().get(PodAccessors.CONFIG_SOURCE));
    }
}
