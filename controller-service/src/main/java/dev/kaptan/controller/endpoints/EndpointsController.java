package dev.kaptan.controller.endpoints;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.ServicePodEventHandler;
import dev.kaptan.controller.services.TriggerTimeTracker;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reconciles the Endpoints of each Service, and deletes them with the Service. */
public final class EndpointsController implements ControlLoop {
    private static final int WORKERS = 5;
    private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
    private static final String MANAGER = "endpoint-controller";
    private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

    private final ManagerContext context;
    private final Informer<Service> services;
    private final Informer<Pod> pods;
    private final Informer<Endpoints> endpoints;
    private final TriggerTimeTracker triggerTimes = new TriggerTimeTracker();
    private final Controller<ObjectKey> controller;

    /** The deleted Services whose Endpoints are yet to be deleted, even if a user wrote them. */
    private final Set<ObjectKey> deleted = ConcurrentHashMap.newKeySet();

    public EndpointsController(ManagerContext shared) {
        var context = shared.of("endpoint-controller");
        this.context = context;
        controller = context.controller("endpoint", WORKERS, Service.class, this::reconcile);
        services = context.informers().of(Service.class);
        pods = context.informers().of(Pod.class);
        endpoints = context.informers().of(Endpoints.class);
        services.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
        services.handle(
                InformerEventHandler.onDeleted(last -> {
                    deleted.add(ObjectKey.of(last));
                    controller.queue().add(ObjectKey.of(last));
                }));
        pods.handle(new ServicePodEventHandler(services.store(), controller.queue()));
        endpoints.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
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
        boolean serviceDeleted = deleted.remove(key);
        var service = services.store().get(key);
        var present = endpoints.store().get(key);
        if (service == null) {
            triggerTimes.forget(key);
            if (present != null && (serviceDeleted || isManaged(present))) {
                context.client().resource(present).delete();
            }
            return ReconcileResult.done();
        }
        if (!ServiceEndpointRules.selectsPods(service)) {
            return ReconcileResult.done();
        }
        var selected = selected(service);
        var triggerTime = triggerTimes.next(service, selected);
        var desired = desiredEndpoints(service, selected, present);
        if (!desired.equals(present)) {
            TriggerTimeTracker.annotate(desired, triggerTime);
            write(desired, present == null);
        }
        return ReconcileResult.done();
    }

    private static boolean isManaged(Endpoints endpoints) {
        var labels = endpoints.getMetadata().getLabels();
        return labels != null && MANAGER.equals(labels.get(MANAGED_BY));
    }

    private void write(Endpoints desired, boolean create) {
        try {
            if (create) {
                context.client().resource(desired).create();
            } else {
                context.client().resource(desired).update();
            }
        } catch (KubernetesClientException rejected) {
            if (FailureMessage.isNamespaceTerminating(rejected)) {
                return;
            }
            if (!DynamicClient.isConflict(rejected)) {
                context.events()
                        .warning(
                                desired,
                                create ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
                                "Failed to %s %s: %s"
                                        .formatted(
                                                create
                                                        ? "create endpoint for service"
                                                        : "update endpoint",
                                                ObjectKey.of(desired),
                                                FailureMessage.of(rejected)));
            }
            throw rejected;
        }
    }

    private static Endpoints desiredEndpoints(
            Service service, List<Pod> selected, @Nullable Endpoints present) {
        var builder = present == null ? new EndpointsBuilder() : new EndpointsBuilder(present);
        return builder.editOrNewMetadata()
                .withNamespace(service.getMetadata().getNamespace())
                .withName(service.getMetadata().getName())
                .withLabels(labels(service))
                .withAnnotations(
                        annotations(present, EndpointsPlanner.isOverCapacity(service, selected)))
                .endMetadata()
                .withSubsets(EndpointsPlanner.subsets(service, selected))
                .build();
    }

    private static Map<String, String> labels(Service service) {
        var own = service.getMetadata().getLabels();
        var labels = new HashMap<String, String>(own == null ? Map.of() : own);
        labels.put(MANAGED_BY, MANAGER);
        if (ServiceEndpointRules.isHeadless(service)) {
            labels.put(ServiceEndpointRules.HEADLESS_LABEL, "");
        } else {
            labels.remove(ServiceEndpointRules.HEADLESS_LABEL);
        }
        return labels;
    }

    private static @Nullable Map<String, String> annotations(
            @Nullable Endpoints present, boolean overCapacity) {
        var before = present == null ? null : present.getMetadata().getAnnotations();
        var annotations = new HashMap<String, String>(before == null ? Map.of() : before);
        if (overCapacity) {
            annotations.put(OVER_CAPACITY, "truncated");
        } else {
            annotations.remove(OVER_CAPACITY);
        }
        return annotations.isEmpty() ? before : annotations;
    }

    private List<Pod> selected(Service service) {
        var selector = service.getSpec().getSelector();
        return pods.store().inNamespace(service.getMetadata().getNamespace()).stream()
                .filter(pod -> LabelSelectors.matchesAll(selector, pod.getMetadata().getLabels()))
                .toList();
    }
}
