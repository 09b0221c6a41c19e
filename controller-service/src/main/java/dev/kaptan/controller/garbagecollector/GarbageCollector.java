package dev.kaptan.controller.garbagecollector;

import dev.kaptan.client.connect.InvalidNameException;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Processes one object at a time: reads its state, plans, executes the plan. */
final class GarbageCollector {
    /** Not a backoff, which every event of a dependent would double. */
    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(250);

    private final OwnerGraph graph;
    private final GarbageCollectorClient client;
    private final EventRecorder events;
    private final Supplier<WorkQueue<String>> queue;
    private final BooleanSupplier graphSynced;

    /**
     * @param graphSynced whether the graph has the dependents of all resources
     */
    GarbageCollector(
            OwnerGraph graph,
            BooleanSupplier graphSynced,
            GarbageCollectorClient client,
            Supplier<WorkQueue<String>> queue,
            EventRecorder events) {
        this.graph = graph;
        this.graphSynced = graphSynced;
        this.client = client;
        this.queue = queue;
        this.events = events;
    }

    ReconcileResult process(String uid) throws InterruptedException {
        var id = graph.identify(uid);
        if (id == null) {
            return ReconcileResult.done();
        }
        try {
            return process(id);
        } catch (GarbageCollectorClient.UnknownKindException unknown) {
            return ReconcileResult.retry();
        } catch (KubernetesClientException rejected) {
            // The object changed since it was read: process it again.
            if (rejected.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return ReconcileResult.retry();
            }
            throw rejected;
        }
    }

    private ReconcileResult process(ObjectIdentity id) throws InterruptedException {
        var graphNode = cachedOrLive(id);
        if (graphNode == null) {
            graph.removeVirtual(id.uid()).forEach(queue.get()::add);
            return ReconcileResult.done();
        }
        var owners = ownersOf(graphNode);
        if (needsAllDependents(graphNode, owners) && !graphSynced.getAsBoolean()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        execute(
                graphNode,
                GarbageCollectionPlanner.plan(graphNode, graph.dependents(id.uid()), owners));
        // An owner that is deleted before its informer lists it causes no event
        // (kubernetes/kubernetes#56121).
        return graph.find(id.uid()) == null ? ReconcileResult.retry() : ReconcileResult.done();
    }

    /**
     * With some dependents missing, an orphan deletion would delete them, and a foreground deletion
     * would not wait for them.
     */
    private static boolean needsAllDependents(
            OwnerGraphNode graphNode, Map<String, OwnerState> owners) {
        return graphNode.isOrphaningDependents()
                || graphNode.isDeletingDependents()
                || owners.containsValue(OwnerState.WAITING);
    }

    /**
     * Returns the object from the owner graph, or from the API server if no informer has seen it.
     * Stale data is safe, because writes are conditional on the resourceVersion.
     */
    private @Nullable OwnerGraphNode cachedOrLive(ObjectIdentity id) throws InterruptedException {
        var cached = graph.find(id.uid());
        if (cached != null) {
            return cached;
        }
        try {
            var metadata = client.get(id);
            return metadata == null ? null : OwnerGraphNode.of(id, metadata);
        } catch (InvalidNameException invalid) {
            return null; // each dependent is then decided by its own reference
        }
    }

    private Map<String, OwnerState> ownersOf(OwnerGraphNode graphNode) throws InterruptedException {
        var states = new HashMap<String, OwnerState>();
        for (var owner : graphNode.owners()) {
            var id = OwnerGraph.idOf(owner, graphNode.id().namespace());
            warnIfInOtherNamespace(graphNode.id(), id);
            try {
                states.put(owner.getUid(), stateOf(id));
            } catch (InvalidNameException invalid) {
                // As upstream, assume that an owner exists if it cannot be looked up.
                states.put(owner.getUid(), OwnerState.SOLID);
                warn(
                        graphNode.id(),
                        "OwnerRefInvalidName",
                        "ownerRef of kind %s is ignored: %s"
                                .formatted(id.kind(), invalid.getMessage()));
            }
        }
        return states;
    }

    private void warnIfInOtherNamespace(ObjectIdentity dependent, ObjectIdentity owner) {
        var known = graph.find(owner.uid());
        if (known != null && !known.id().isVisibleFrom(dependent.namespace())) {
            var namespace = Objects.requireNonNullElse(dependent.namespace(), "");
            warn(
                    dependent,
                    "OwnerRefInvalidNamespace",
                    "ownerRef [%s/%s, namespace: %s, name: %s, uid: %s] does not exist in namespace \"%s\""
                            .formatted(
                                    owner.apiVersion(),
                                    owner.kind(),
                                    namespace,
                                    owner.name(),
                                    owner.uid(),
                                    namespace));
        }
    }

    private void warn(ObjectIdentity id, String reason, String message) {
        var regarding =
                new ObjectReferenceBuilder()
                        .withApiVersion(id.apiVersion())
                        .withKind(id.kind())
                        .withNamespace(id.namespace())
                        .withName(id.name())
                        .withUid(id.uid())
                        .build();
        events.record(regarding, EventType.WARNING, reason, message);
    }

    /**
     * Returns the owner's state, from the informer caches if they have a matching object, otherwise
     * from the API server.
     */
    private OwnerState stateOf(ObjectIdentity owner) throws InterruptedException {
        var known = graph.find(owner.uid());
        if (known != null && known.id().isNamedBy(owner)) {
            return known.isDeletingDependents() ? OwnerState.WAITING : OwnerState.SOLID;
        }
        if (client.lacksNamespace(owner)) {
            return OwnerState.UNRESOLVABLE;
        }
        var metadata = client.get(owner);
        if (metadata == null) {
            return OwnerState.ABSENT;
        }
        // Another dependent's wrong reference may have removed the virtual owner.
        if (graph.addVirtual(owner)) {
            queue.get().add(owner.uid());
        }
        return OwnerGraphNode.of(owner, metadata).isDeletingDependents()
                ? OwnerState.WAITING
                : OwnerState.SOLID;
    }

    private void execute(OwnerGraphNode graphNode, GarbageCollectionStep step)
            throws InterruptedException {
        var id = graphNode.id();
        var version = graphNode.resourceVersion();
        switch (step) {
            case GarbageCollectionStep.Keep keep -> {}
            case GarbageCollectionStep.AwaitDependents(List<String> uids) ->
                    uids.forEach(queue.get()::add);
            case GarbageCollectionStep.SetOwners(var owners) ->
                    client.setOwners(id, version, owners);
            case GarbageCollectionStep.Delete(
                            GarbageCollectionStep.PropagationPolicy policy,
                            var unblocked) -> {
                if (!unblocked.isEmpty()) {
                    client.setOwners(id, version, unblocked);
                }
                client.delete(id, policy, unblocked.isEmpty() ? version : null);
            }
            case GarbageCollectionStep.RemoveFinalizer(String finalizer) ->
                    removeFinalizer(graphNode, finalizer);
            case GarbageCollectionStep.OrphanDependents(List<OwnerGraphNode> dependents) -> {
                for (var dependent : dependents) {
                    removeOwnerReference(dependent.id(), id.uid());
                }
                removeFinalizer(graphNode, OwnerGraphNode.ORPHAN_FINALIZER);
            }
        }
    }

    private void removeFinalizer(OwnerGraphNode graphNode, String finalizer)
            throws InterruptedException {
        client.setFinalizers(
                graphNode.id(),
                graphNode.resourceVersion(),
                graphNode.finalizers().stream().filter(each -> !each.equals(finalizer)).toList());
    }

    private void removeOwnerReference(ObjectIdentity dependent, String owner)
            throws InterruptedException {
        var metadata = client.get(dependent);
        if (metadata != null) {
            client.setOwners(
                    dependent,
                    metadata.getResourceVersion(),
                    metadata.getOwnerReferences().stream()
                            .filter(each -> !each.getUid().equals(owner))
                            .toList());
        }
    }
}
