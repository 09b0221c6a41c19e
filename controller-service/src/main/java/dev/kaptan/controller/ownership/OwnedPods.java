package dev.kaptan.controller.ownership;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The Pods of all owners of one kind: wakes an owner when one of its Pods changes, adopts and
 * releases Pods, and knows whether the mirror shows what was last written.
 */
public final class OwnedPods<T extends HasMetadata> {
    private final Class<T> type;
    private final Function<T, LabelSelector> selector;
    private final Informer<T> owners;
    private final WorkQueue<ObjectKey> queue;
    private final ControllerExpectations expectations;
    private final PodControl writer;
    private final ControllerRefManager<Pod> claimer;

    /**
     * How one kind deals with its Pods.
     *
     * @param selector reads the selector of an owner
     * @param finalizer given to Pods that are adopted, or null
     */
    public record OwnerKind<T>(
            Class<T> type,
            Function<T, LabelSelector> selector,
            @Nullable String finalizer,
            PodEventMessages wording) {
        /** What most kinds do. */
        public static <T> OwnerKind<T> usual(Class<T> type, Function<T, LabelSelector> selector) {
            return new OwnerKind<>(type, selector, null, PodEventMessages.USUAL);
        }
    }

    /**
     * @param queue gets the keys of owners whose Pods changed
     */
    public OwnedPods(ControllerContext context, OwnerKind<T> custom, WorkQueue<ObjectKey> queue) {
        type = custom.type();
        selector = custom.selector();
        this.queue = queue;
        expectations = new ControllerExpectations(context.controllers().steadyClock());
        writer =
                new PodControl(
                        context.client(),
                        context.writes(),
                        context.events(),
                        expectations,
                        custom.wording());
        owners = context.informers().of(type);
        var pods = context.informers().of(Pod.class);
        claimer = new ControllerRefManager<>(context.client(), pods, PodState::active, custom.finalizer());
        pods.handle(new PodHandler());
    }

    /** Writes Pods of these owners. */
    public PodControl writer() {
        return writer;
    }

    /**
     * Whether the mirror shows all that was written for an owner. Ask before {@link #claim}: a
     * creation that is seen in between is then in the list.
     */
    public boolean settled(ObjectKey owner) {
        return expectations.fulfilled(owner);
    }

    /** Ends the expectations of an owner that is gone. */
    public void forget(ObjectKey owner) {
        expectations.forget(owner);
    }

    /** Adopts and releases Pods, and returns those that the owner controls now. */
    public List<Pod> claim(T owner) {
        return claim(owner, pod -> true);
    }

    /** Likewise, but adopts only Pods that suit. */
    public List<Pod> claim(T owner, Predicate<Pod> suits) {
        return claimer.claim(owner, selector.apply(owner), suits);
    }

    /** The Pods that refer to the owner as their controller. */
    public List<Pod> of(HasMetadata owner) {
        return claimer.of(owner);
    }

    /** Tells the owners of a Pod, old and new, and settles what they expect. */
    private final class PodHandler implements InformerEventHandler<Pod> {

        @Override
        public void added(Pod pod) {
            var owner = ownerOf(pod);
            if (owner != null) {
                expectations.created(owner, 1);
                queue.add(owner);
            } else if (OwnerReferences.controllerOf(pod) == null) {
                wakeAdopters(pod);
            }
            if (OwnerReferences.terminating(pod)) {
                deleted(pod);
            }
        }

        @Override
        public void updated(Pod before, Pod after) {
            var owner = ownerOf(after);
            if (OwnerReferences.terminating(after) && !OwnerReferences.terminating(before) && owner != null) {
                expectations.deleted(owner, after.getMetadata().getUid());
            }
            var former = ownerOf(before);
            if (former != null && !former.equals(owner)) {
                queue.add(former);
            }
            if (owner != null) {
                queue.add(owner);
            } else if (OwnerReferences.controllerOf(after) == null && PodState.active(after)) {
                wakeAdopters(after);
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

        private void wakeAdopters(Pod orphan) {
            for (var owner : owners.store().inNamespace(orphan.getMetadata().getNamespace())) {
                if (LabelSelectors.matches(selector.apply(owner), orphan.getMetadata().getLabels())) {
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
