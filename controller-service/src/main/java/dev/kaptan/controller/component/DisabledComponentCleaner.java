package dev.kaptan.controller.component;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.gateway.GatewayController;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.routing.gateway.GatewayServiceMetadata;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;

import java.util.Set;
import java.util.function.Predicate;

/**
 * Deletes the classes and Services of the Ingress and Gateway controllers once, if they are
 * disabled. The hosts then stop serving. CRDs stay, because they may hold a user's objects.
 */
public final class DisabledComponentCleaner implements ControlLoop {

    private final KubernetesClient client;
    private final ObjectIsolation<HasMetadata> isolation;
    private final Informer<Service> services;
    private final Set<BuiltInComponent> disabled;
    private final Controller<BuiltInComponent> controller;

    public DisabledComponentCleaner(Set<BuiltInComponent> disabled, ManagerContext shared) {
        var context = shared.of("kaptan-component-cleaner", "component-cleaner");
        this.client = context.client();
        this.isolation = context.events().skips().isolation();
        this.services = context.informers().of(Service.class);
        this.disabled = Set.copyOf(disabled);
        this.controller = context.controllers().controller("component_cleaner", 1, this::clean);
    }

    @Override
    public void start() {
        controller.start();
        disabled.forEach(controller.queue()::add);
    }

    private ReconcileResult clean(BuiltInComponent component) {
        if (!services.synced()) {
            return ReconcileResult.retry();
        }
        if (component == BuiltInComponent.INGRESS) {
            delete(client.resources(IngressClass.class).withName(IngressController.CLASS));
            deleteServices(service -> ObjectKey.of(service).equals(IngressController.SERVICE));
        } else if (component == BuiltInComponent.GATEWAY) {
            delete(client.resources(GatewayClass.class).withName(GatewayController.CLASS));
            deleteServices(service -> GatewayServiceMetadata.ownerOf(service) != null);
        }
        return isolation.endSync() ? ReconcileResult.done() : ReconcileResult.retry();
    }

    private void deleteServices(Predicate<Service> ofComponent) {
        isolation.forEach(
                services.store().list().stream().filter(ofComponent).toList(),
                service -> delete(client.resource(service)));
    }

    private static void delete(Resource<?> resource) {
        var deleted = resource.delete(); // does nothing if the object or its kind is missing
    }

    @Override
    public void close() {
        controller.close();
    }
}
