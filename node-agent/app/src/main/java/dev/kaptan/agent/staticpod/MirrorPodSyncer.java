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

/** Keeps a mirror of each static Pod in the API, so that users see it there. */
public final class MirrorPodSyncer {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorPodSyncer.class);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final StaticPodSource pods;
    private final MirrorPodClient api;
    private final Supplier<? extends Collection<Pod>> bound;
    private final Supplier<@Nullable Node> node;
    private final Consumer<String> wake;
    private final InstantSource clock;

    /** Mirrors that the API refused, by namespace and name of their Pod, and when to try again. */
    private final Map<String, Instant> refused = new HashMap<>();

    /** Writes mirrors. */
    public interface MirrorPodClient {
        void create(Pod mirror);

        /** Deletes this very object at once. */
        void delete(Pod mirror);
    }

    /**
     * @param bound all Pods of the API that are bound to the node, mirrors among them
     * @param node null before it is known
     * @param wake told the uid of each static Pod that came or went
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

    /** Reads the manifests again, and writes what the API lacks. */
    public void look() {
        pods.look().forEach(wake);
        var owner = node.get();
        if (owner != null) {
            mirrorAll(owner);
        }
    }

    /** One write for each at a time; what it did shows at the next look. */
    private void mirrorAll(Node owner) {
        var shown = bound.get();
        for (var object : shown) {
            boolean deleted = object.getMetadata().getDeletionTimestamp() != null;
            if (StaticPodSource.mirrored(object) != null && (deleted || pods.of(object) == null)) {
                unlessRefused(object, api::delete);
            }
        }
        for (var pod : pods.all()) {
            if (shown.stream().noneMatch(object -> StaticPodSource.sameName(object, pod))) {
                unlessRefused(pod, own -> api.create(mirror(own, owner)));
            }
        }
    }

    /**
     * What the API refuses for one Pod, such as one that names a Secret, is no matter of others.
     */
    private void unlessRefused(Pod pod, Consumer<Pod> write) {
        var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
        if (clock.instant().isBefore(refused.getOrDefault(name, Instant.MIN))) {
            return;
        }
        try {
            write.accept(pod);
            refused.remove(name);
        } catch (RuntimeException e) {
            LOG.warn("static Pod {} cannot be shown in the API: {}", name, e.getMessage());
            refused.put(name, clock.instant().plus(RETRY));
        }
    }

    /** The API gives it an identity of its own; the Node owns it, and it goes with the Node. */
    static Pod mirror(Pod pod, Node owner) {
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
}
