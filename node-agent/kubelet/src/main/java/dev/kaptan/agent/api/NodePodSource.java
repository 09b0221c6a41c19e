package dev.kaptan.agent.api;

import dev.kaptan.agent.staticpod.StaticPodSource;
import dev.kaptan.agent.worker.PodSource;
import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Pods of this node: Pods bound to it through the API, and static Pods. A static Pod carries
 * the status of its mirror Pod.
 */
public final class NodePodSource implements PodSource {
    private static final String BY_UID = "uid";

    private final Informer<Pod> informer;
    private final StaticPodSource staticPods;
    private final UnaryOperator<Pod> view;

    /**
     * @param view rewrites each Pod before the agent uses it; must not change its metadata or
     *     status
     */
    public NodePodSource(
            Informer<Pod> informer, StaticPodSource staticPods, UnaryOperator<Pod> view) {
        this.view = view;
        this.informer =
                informer.index(
                        new CacheIndex<>(BY_UID, pod -> List.of(pod.getMetadata().getUid())));
        this.staticPods = staticPods;
    }

    @Override
    public @Nullable Pod pod(String uid) {
        var own = staticPods.pod(uid);
        if (own != null) {
            return view.apply(withMirrorStatus(own));
        }
        var found = informer.store().byIndex(BY_UID, uid);
        return found.isEmpty() || StaticPodSource.mirroredUid(found.getFirst()) != null
                ? null
                : view.apply(found.getFirst());
    }

    public @Nullable Pod pod(String namespace, String name) {
        var found = informer.store().get(namespace, name);
        if (found == null) {
            return null;
        }
        if (StaticPodSource.mirroredUid(found) == null) {
            return view.apply(found);
        }
        var own = staticPods.of(found);
        return own == null ? null : view.apply(withMirrorStatus(own, found));
    }

    public List<Pod> all() {
        return Stream.concat(
                        informer.store().list().stream()
                                .filter(pod -> StaticPodSource.mirroredUid(pod) == null),
                        staticPods.all().stream().map(this::withMirrorStatus))
                .map(view)
                .toList();
    }

    /** Reports the changes of the Pod objects from the API. */
    public void handle(InformerEventHandler<Pod> handler) {
        informer.handle(handler);
    }

    /** Returns all Pod objects from the API, including mirror Pods. */
    public Collection<Pod> apiObjects() {
        return List.copyOf(informer.store().list());
    }

    public Set<String> uids() {
        return all().stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
    }

    /** Returns the UID of a Pod, or of the corresponding static Pod if it is a mirror Pod. */
    public String uid(Pod object) {
        var own = staticPods.of(object);
        return (own == null ? object : own).getMetadata().getUid();
    }

    /** Returns the mirror Pod of a static Pod, or null if it does not exist yet. */
    @Nullable Pod mirrorPod(Pod own) {
        var meta = own.getMetadata();
        var found = informer.store().get(meta.getNamespace(), meta.getName());
        return found != null && meta.getUid().equals(StaticPodSource.mirroredUid(found))
                ? found
                : null;
    }

    private Pod withMirrorStatus(Pod own) {
        var mirror = mirrorPod(own);
        return mirror == null ? own : withMirrorStatus(own, mirror);
    }

    static Pod withMirrorStatus(Pod own, Pod mirror) {
        return new PodBuilder(own)
                .editMetadata()
                .withResourceVersion(mirror.getMetadata().getResourceVersion())
                .endMetadata()
                .withStatus(mirror.getStatus())
                .build();
    }

    /**
     * Returns whether the informer has synced. Until then, an existing Pod may be reported as
     * missing.
     */
    public boolean synced() {
        return informer.synced();
    }

    /** Waits until the informer has synced; returns false on timeout. */
    public boolean awaitSync(Duration atMost) throws InterruptedException {
        return informer.awaitSync(atMost);
    }
}
