package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.ServicePodEventHandler;
import dev.kaptan.controller.services.TriggerTimeTracker;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reconciles the EndpointSlices of each Service that has a selector. */
public final class EndpointSliceController implements ControlLoop {
    private static final int WORKERS = 5;

    private final Informer<Service> services;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Controller<ObjectKey> controller;
    private final ManagedEndpointSlices slices;
    private final EventRecorder events;
    private final TriggerTimeTracker triggerTimes = new TriggerTimeTracker();

    public EndpointSliceController(ManagerContext shared) {
        var context = shared.of("endpointslice-controller", "endpoint-slice-controller");
        events = context.events();
        controller = context.controller("endpoint_slice", WORKERS, Service.class, this::reconcile);
        services = context.informers().of(Service.class);
        pods = context.informers().of(Pod.class);
        nodes = context.informers().of(Node.class);
        slices =
                new ManagedEndpointSlices(
                        EndpointSliceFactory.MANAGER, context, controller.queue());
        services.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
        pods.handle(new ServicePodEventHandler(services.store(), controller.queue()));
        nodes.handle(new NodeHandler());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var service = services.store().get(key);
        // A deleted Service needs no cleanup here: the garbage collector deletes its slices.
        if (service == null || !ServiceEndpointRules.selectsPods(service)) {
            triggerTimes.forget(key);
            return ReconcileResult.done();
        }
        if (!slices.isCacheCurrent(key)) {
            return ReconcileResult.retry();
        }
        var byPlacement =
                selected(service).stream()
                        .collect(Collectors.partitioningBy(pod -> isOnMissingNode(service, pod)));
        var selected = Objects.requireNonNull(byPlacement.get(false));
        var existing = slices.of(key);
        var triggerTime = triggerTimes.next(service, selected);
        for (var step :
                EndpointSlicePlanner.plan(
                        service,
                        selected,
                        this::node,
                        existing,
                        family -> zoneHints(service, family, selected, existing))) {
            // A new slice would block the foreground deletion of its Service again.
            if (!(step instanceof EndpointSliceStep.Create
                    && OwnerReferences.isTerminating(service))) {
                execute(service, step, triggerTime);
            }
        }
        var skipped = Objects.requireNonNull(byPlacement.get(true));
        skipped.forEach(pod ->
                reportFailure(
                        service,
                        "skipping Pod %s for Service %s: Node %s Not Found"
                                .formatted(
                                        pod.getMetadata().getName(),
                                        key,
                                        pod.getSpec().getNodeName())));
        return skipped.isEmpty() ? ReconcileResult.done() : ReconcileResult.retry();
    }

    private boolean isOnMissingNode(Service service, Pod pod) {
        var name = pod.getSpec().getNodeName();
        return name != null
                && node(name) == null
                && ServiceEndpointRules.families(service).stream()
                        .anyMatch(family -> PodEndpointConverter.isPublishable(pod, family))
                && !ServiceEndpointRules.publishesNotReady(service);
    }

    private void reportFailure(Service service, String why) {
        events.warning(
                service,
                "FailedToUpdateEndpointSlices",
                "Error updating Endpoint Slices for Service %s: %s"
                        .formatted(ObjectKey.of(service), why));
    }

    private void execute(Service service, EndpointSliceStep step, @Nullable Instant triggerTime) {
        if (!(step instanceof EndpointSliceStep.Delete)) {
            TriggerTimeTracker.annotate(step.slice(), triggerTime);
        }
        try {
            slices.execute(step);
        } catch (KubernetesClientException rejected) {
            if (FailureMessage.isNamespaceTerminating(rejected)) {
                return;
            }
            if (!DynamicClient.isConflict(rejected)) {
                reportFailure(service, FailureMessage.of(rejected));
            }
            throw rejected;
        }
    }

    private @Nullable Node node(String name) {
        return nodes.store().get(null, name);
    }

    /**
     * Returns the hints that the Service's topology mode asks for, and reports if there are none.
     */
    private Map<String, String> zoneHints(
            Service service, IpFamily family, List<Pod> selected, List<EndpointSlice> existing) {
        if (!TopologyAwareHints.isRequestedBy(service)) {
            return Map.of();
        }
        var endpoints = EndpointSlicePlanner.endpoints(service, family, selected, this::node);
        return switch (TopologyAwareHints.assign(endpoints, nodes.store().list())) {
            case TopologyAwareHints.Outcome.Disabled(String reason) -> {
                events.warning(
                        service, "TopologyAwareHintsDisabled", reason + ", addressType: " + family);
                yield Map.of();
            }
            case TopologyAwareHints.Outcome.Enabled(Map<String, String> zones) -> {
                if (existing.stream()
                        .filter(slice -> EndpointSlicePlanner.hasFamily(slice, family))
                        .flatMap(slice -> slice.getEndpoints().stream())
                        .allMatch(each -> each.getHints() == null)) {
                    events.normal(
                            service,
                            "TopologyAwareHintsEnabled",
                            "Topology Aware Hints has been enabled, addressType: " + family);
                }
                yield zones;
            }
        };
    }

    private List<Pod> selected(Service service) {
        var selector = service.getSpec().getSelector();
        return pods.store().inNamespace(service.getMetadata().getNamespace()).stream()
                .filter(pod -> LabelSelectors.matchesAll(selector, pod.getMetadata().getLabels()))
                .toList();
    }

    /** Enqueues the Services whose hints depend on the capacity of the zones, when that changes. */
    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            services.store().list().stream()
                    .filter(TopologyAwareHints::isRequestedBy)
                    .forEach(service -> controller.queue().add(ObjectKey.of(service)));
        }

        @Override
        public void updated(Node before, Node after) {
            if (!Objects.equals(
                    TopologyAwareHints.capacity(before), TopologyAwareHints.capacity(after))) {
                added(after);
            }
        }

        @Override
        public void deleted(Node last) {
            added(last);
        }
    }
}
