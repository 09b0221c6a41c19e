package dev.kaptan.agent.api;

import dev.kaptan.agent.staticpod.StaticPodSource;
import dev.kaptan.agent.worker.PodSource;
import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;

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
 * The Pods of this node: those that the API has bound to it, as the informer mirrors them, and the
 * static ones, with the status of their mirrors.
 */
public final class NodePodSource implements PodSource {
    private static final String BY_UID = "uid";

    private final Informer<Pod> informer;
    private final StaticPodSource statics;
    private final UnaryOperator<Pod> view;

    /** As the API has them. */
    public NodePodSource(Informer<Pod> informer, StaticPodSource statics) {
        this(informer, statics, UnaryOperator.identity());
    }

    /**
     * @param view what the agent sees of a Pod; with the same metadata and status
     */
    public NodePodSource(Informer<Pod> informer, StaticPodSource statics, UnaryOperator<Pod> view) {
        this.view = view;
        this.informer =
                informer.index(new CacheIndex<>(BY_UID, pod -> List.of(pod.getMetadata().getUid())));
        this.statics = statics;
    }

    @Override
    public @Nullable Pod pod(String uid) {
        var own = statics.pod(uid);
        if (own != null) {
            return view.apply(shown(own));
        }
        var found = informer.store().by(BY_UID, uid);
        return found.isEmpty() || StaticPodSource.mirrored(found.getFirst()) != null
                ? null
                : view.apply(found.getFirst());
    }

    public @Nullable Pod pod(String namespace, String name) {
        var found = informer.store().get(namespace, name);
        if (found == null) {
            return null;
        }
        if (StaticPodSource.mirrored(found) == null) {
            return view.apply(found);
        }
        var own = statics.of(found);
        return own == null ? null : view.apply(shown(own, found));
    }

    public List<Pod> all() {
        return Stream.concat(
                        informer.store().list().stream()
                                .filter(pod -> StaticPodSource.mirrored(pod) == null),
                        statics.all().stream().map(this::shown))
                .map(view)
                .toList();
    }

    /** All objects of the API, mirrors among them. */
    public Collection<Pod> objects() {
        return List.copyOf(informer.store().list());
    }

    public Set<String> uids() {
        return all().stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
    }

    /** The uid under which the node knows the Pod that an object stands for. */
    public String uid(Pod object) {
        var own = statics.of(object);
        return (own == null ? object : own).getMetadata().getUid();
    }

    /** The object that shows a static Pod, or null before there is one. */
    @Nullable Pod mirror(Pod own) {
        var meta = own.getMetadata();
        var found = informer.store().get(meta.getNamespace(), meta.getName());
        return found != null && meta.getUid().equals(StaticPodSource.mirrored(found)) ? found : null;
    }

    private Pod shown(Pod own) {
        var mirror = mirror(own);
        return mirror == null ? own : shown(own, mirror);
    }

    static Pod shown(Pod own, Pod mirror) {
        return new PodBuilder(own)
                .editMetadata()
                .withResourceVersion(mirror.getMetadata().getResourceVersion())
                .endMetadata()
                .withStatus(mirror.getStatus())
                .build();
    }

    /** Whether the list is complete: before that, a Pod that is missing may still exist. */
    public boolean synced() {
        return informer.synced();
    }

    /** Waits until the list is complete; false when that took longer. */
    public boolean awaitSync(Duration atMost) throws InterruptedException {
        return informer.awaitSync(atMost);
    }
}
