package dev.kaptan.controller.ownership;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Manages the Pods of all owners of one kind: enqueues an owner when one of its Pods changes,
 * adopts and releases Pods, and tracks expectations.
 */
public final class OwnedPodTracker<T extends HasMetadata> {
    private final Class<T> type;
    private final Function<T, LabelSelector> selector;
    private final Informer<T> owners;
    private final WorkQueue<ObjectKey> queue;
    private final ControllerExpectations expectations;
    private final PodControl writer;
    private final ControllerRefManager<Pod> refManager;

    /**
     * The settings for the Pods of one owner kind, such as Job.
     *
     * @param selector returns an owner's selector
     * @param finalizer the finalizer to add to adopted Pods, or null
     */
    public record OwnerKind<T>(
            Class<T> type,
            Function<T, LabelSelector> selector,
            @Nullable String finalizer,
            PodEventMessages eventMessages) {
        /** Returns settings with no finalizer and the default Event messages. */
        public static <T> OwnerKind<T> withDefaults(
                Class<T> type, Function<T, LabelSelector> selector) {
            return new OwnerKind<>(type, selector, null, PodEventMessages.DEFAULT);
        }
    }

    /** Creates a tracker that adds an owner's key to the queue when one of its Pods changes. */
    public OwnedPodTracker(ManagerContext context, OwnerKind<T> kind, WorkQueue<ObjectKey> queue) {
        type = kind.type();
        selector = kind.selector();
        this.queue = queue;
        expectations =
                new ControllerExpectations(
                        context.controllers().monotonicClock(),
                        context.controllers().delayer(),
                        queue::add);
        writer =
                new PodControl(
                        context.client(),
                        context.writes(),
                        context.events(),
                        expectations,
                        kind.eventMessages());
        owners = context.informers().of(type);
        var pods = context.informers().of(Pod.class);
        refManager =
                new ControllerRefManager<>(
                        context.client(), pods, PodStatusQueries::isActive, kind.finalizer());
        pods.handle(new PodHandler());
    }

    /** Returns the {@link PodControl} that creates and deletes the tracked Pods. */
    public PodControl writer() {
        return writer;
    }

    /**
     * Returns whether the informer cache shows all Pod creations and deletions made for an owner.
     * Call this before {@link #claim}, so that its result includes every observed creation.
     */
    public boolean expectationsSatisfied(ObjectKey owner) {
        return expectations.isSatisfied(owner);
    }

    /** Removes the expectations of a deleted owner. */
    public void removeExpectations(ObjectKey owner) {
        expectations.remove(owner);
    }

    /** Adopts and releases Pods, and returns those that the owner now controls. */
    public List<Pod> claim(T owner) {
        return claim(owner, pod -> true);
    }

    /** Claims Pods, adopting only those that pass the filter. */
    public List<Pod> claim(T owner, Predicate<Pod> filter) {
        return refManager.claim(owner, selector.apply(owner), filter);
    }

    /** Returns the Pods whose controller reference points to the owner. */
    public List<Pod> of(HasMetadata owner) {
        return refManager.of(owner);
    }

    /** Enqueues a Pod's old and new owners, and updates their expectations. */
    private final class PodHandler implements InformerEventHandler<Pod> {

        @Override
        public void added(Pod pod) {
            var owner = ownerOf(pod);
            if (owner != null) {
                expectations.created(owner, 1);
                queue.add(owner);
            } else if (OwnerReferences.controllerOf(pod) == null) {
                enqueueAdopters(pod);
            }
            if (OwnerReferences.isTerminating(pod)) {
                deleted(pod);
            }
        }

        @Override
        public void updated(Pod before, Pod after) {
            var owner = ownerOf(after);
            if (OwnerReferences.isTerminating(after)
                    && !OwnerReferences.isTerminating(before)
                    && owner != null) {
                expectations.deleted(owner, after.getMetadata().getUid());
            }
            var former = ownerOf(before);
            if (former != null && !former.equals(owner)) {
                queue.add(former);
            }
            if (owner != null) {
                queue.add(owner);
            } else if (OwnerReferences.controllerOf(after) == null
                    && PodStatusQueries.isActive(after)) {
                enqueueAdopters(after);
            }
        }

        @Override
        public void deleted(Pod last) {
            var owner = ownerOf(last);
            if (owner != null) {
                expectations.deleted(owner, last.getMetadata().getUid());
                queue.add(owner);
            }
        }

        private void enqueueAdopters(Pod orphan) {
            for (var owner : owners.store().inNamespace(orphan.getMetadata().getNamespace())) {
                if (LabelSelectors.matches(
                        selector.apply(owner), orphan.getMetadata().getLabels())) {
                    queue.add(ObjectKey.of(owner));
                }
            }
        }

        private @Nullable ObjectKey ownerOf(Pod pod) {
            var reference = OwnerReferences.controllerOf(pod);
            var owned =
                    reference != null
                            && reference.getKind().equals(HasMetadata.getKind(type))
                            && reference.getApiVersion().equals(HasMetadata.getApiVersion(type));
            return owned && reference != null
                    ? new ObjectKey(pod.getMetadata().getNamespace(), reference.getName())
                    : null;
        }
    }
}
