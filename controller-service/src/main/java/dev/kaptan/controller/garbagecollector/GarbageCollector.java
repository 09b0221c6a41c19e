package dev.kaptan.controller.garbagecollector;

import dev.kaptan.client.connect.InvalidNameException;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventType;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.client.workqueue.WorkQueue;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Processes one object at a time: reads its state, plans, executes the plan. */
final class GarbageCollector {
    private final OwnerGraph graph;
    private final GarbageCollectorClient live;
    private final EventRecorder events;
    private final Supplier<WorkQueue<String>> queue;

    GarbageCollector(
            OwnerGraph graph,
            GarbageCollectorClient live,
            Supplier<WorkQueue<String>> queue,
            EventRecorder events) {
        this.graph = graph;
        this.live = live;
        this.queue = queue;
        this.events = events;
    }

    ReconcileResult examine(String uid) throws InterruptedException {
        var id = graph.identify(uid);
        if (id == null) {
            return ReconcileResult.done();
        }
        try {
            examine(id);
            return ReconcileResult.done();
        } catch (GarbageCollectorClient.UnknownKindException unknown) {
            return ReconcileResult.retry();
        } catch (KubernetesClientException refused) {
            // Changed since it was read: look at it anew.
            if (refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return ReconcileResult.retry();
            }
            throw refused;
        }
    }

    private void examine(ObjectIdentity id) throws InterruptedException {
        var item = mirroredOrLive(id);
        if (item == null) {
            graph.forget(id.uid()).forEach(queue.get()::add);
            return;
        }
        var dependents = graph.dependents(id.uid());
        carryOut(item, GarbageCollectionPlanner.plan(item, dependents, ownersOf(item)));
    }

    /**
     * What the mirror shows is good enough to decide on, because writes are conditional on its
     * version; only an owner that is merely presumed costs a request.
     */
    private @Nullable OwnerGraphNode mirroredOrLive(ObjectIdentity id) throws InterruptedException {
        var mirrored = graph.find(id.uid());
        if (mirrored != null) {
            return mirrored;
        }
        try {
            var metadata = live.get(id);
            return metadata == null ? null : OwnerGraphNode.of(id, metadata);
        } catch (InvalidNameException invalid) {
            return null; // each dependent is then decided by its own reference
        }
    }

    private Map<String, OwnerState> ownersOf(OwnerGraphNode item) throws InterruptedException {
        var states = new HashMap<String, OwnerState>();
        for (var owner : item.owners()) {
            var id = OwnerGraph.idOf(owner, item.id().namespace());
            try {
                states.put(owner.getUid(), stateOf(id));
            } catch (InvalidNameException invalid) {
                // As upstream, an owner that cannot be looked up is never taken for absent.
                states.put(owner.getUid(), OwnerState.SOLID);
                warn(
                        item.id(),
                        "ownerRef of kind %s is ignored: %s"
                                .formatted(id.kind(), invalid.getMessage()));
            }
        }
        return states;
    }

    private void warn(ObjectIdentity id, String message) {
        var regarding =
                new ObjectReferenceBuilder()
                        .withApiVersion(id.apiVersion())
                        .withKind(id.kind())
                        .withNamespace(id.namespace())
                        .withName(id.name())
                        .withUid(id.uid())
                        .build();
        events.record(regarding, EventType.WARNING, "OwnerRefInvalidName", message);
    }

    /** Only an owner that the mirrors do not show in the right place costs a request. */
    private OwnerState stateOf(ObjectIdentity owner) throws InterruptedException {
        var known = graph.find(owner.uid());
        if (known != null && sameScope(known.id(), owner)) {
            return known.deletingDependents() ? OwnerState.WAITING : OwnerState.SOLID;
        }
        var metadata = live.get(owner);
        if (metadata == null) {
            return OwnerState.ABSENT;
        }
        return OwnerGraphNode.of(owner, metadata).deletingDependents()
                ? OwnerState.WAITING
                : OwnerState.SOLID;
    }

    private static boolean sameScope(ObjectIdentity known, ObjectIdentity referred) {
        return known.name().equals(referred.name())
                && known.kind().equals(referred.kind())
                && (known.namespace() == null || known.namespace().equals(referred.namespace()));
    }

    private void carryOut(OwnerGraphNode item, GarbageCollectionStep step) throws InterruptedException {
        var id = item.id();
        var version = item.resourceVersion();
        switch (step) {
            case GarbageCollectionStep.Keep keep -> {}
            case GarbageCollectionStep.AwaitDependents(List<String> uids) -> uids.forEach(queue.get()::add);
            case GarbageCollectionStep.SetOwners(var owners) -> live.setOwners(id, version, owners);
            case GarbageCollectionStep.Delete(GarbageCollectionStep.PropagationPolicy policy, var unblocked) -> {
                if (!unblocked.isEmpty()) {
                    live.setOwners(id, version, unblocked);
                }
                live.delete(id, policy, unblocked.isEmpty() ? version : null);
            }
            case GarbageCollectionStep.RemoveFinalizer(String finalizer) -> removeFinalizer(item, finalizer);
            case GarbageCollectionStep.OrphanDependents(List<OwnerGraphNode> dependents) -> {
                for (var dependent : dependents) {
                    release(dependent.id(), id.uid());
                }
                removeFinalizer(item, OwnerGraphNode.ORPHAN);
            }
        }
    }

    private void removeFinalizer(OwnerGraphNode item, String finalizer) throws InterruptedException {
        live.setFinalizers(
                item.id(),
                item.resourceVersion(),
                item.finalizers().stream().filter(each -> !each.equals(finalizer)).toList());
    }

    private void release(ObjectIdentity dependent, String owner) throws InterruptedException {
        var metadata = live.get(dependent);
        if (metadata != null) {
            live.setOwners(
                    dependent,
                    metadata.getResourceVersion(),
                    metadata.getOwnerReferences().stream()
                            .filter(each -> !each.getUid().equals(owner))
                            .toList());
        }
    }
}
