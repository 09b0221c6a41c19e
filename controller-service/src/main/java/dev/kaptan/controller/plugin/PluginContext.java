package dev.kaptan.controller.plugin;

import dev.kaptan.client.cache.CopyingLister;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.Controller;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.controller.Reconciler;
import dev.kaptan.service.concurrent.PluginGuard;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The context of one added controller. It tracks the informers and queues that it hands out. */
final class PluginContext implements ControllerContext {
    private static final Logger LOG = LoggerFactory.getLogger(PluginContext.class);
    private static final Duration SYNC_LOG_INTERVAL = Duration.ofSeconds(30);

    private final String name;
    private final PluginGuard guard;
    private final ManagerContext manager;
    private final Set<Informer<?>> requested = ConcurrentHashMap.newKeySet();
    private final List<PluginController> controllers = new ArrayList<>();
    private boolean closed;

    PluginContext(String name, PluginGuard guard, ManagerContext manager) {
        this.name = name;
        this.guard = guard;
        this.manager = manager;
    }

    @Override
    public KubernetesClient client() {
        return manager.client();
    }

    @Override
    public <T extends HasMetadata> Lister<T> lister(Class<T> type) {
        return new CopyingLister<>(informer(type).store());
    }

    /** Returns an informer that lists again whenever the resource's CRD changes. */
    synchronized <T extends HasMetadata> Informer<T> informer(Class<T> type) {
        if (closed) {
            throw new IllegalStateException("the controller " + name + " has been stopped");
        }
        var informers = manager.informers();
        var informer = informers.ofOptional(type);
        String crd = HasMetadata.getFullResourceName(type);
        if (requested.add(informer)) {
            informers
                    .of(
                            WatchedResource.metadata(
                                    "apiextensions.k8s.io/v1", "customresourcedefinitions"))
                    .handle(
                            InformerEventHandler.onAny(changed -> {
                                if (changed.getMetadata().getName().equals(crd)) {
                                    informers.retryUnserved(informer.resource());
                                }
                            }));
        }
        return informer;
    }

    @Override
    public synchronized <T extends HasMetadata> Controller controllerFor(
            Class<T> type, Reconciler<ObjectKey> reconciler) {
        String queue = controllers.isEmpty() ? name : name + "-" + controllers.size();
        var informer = informer(type);
        var controller =
                new PluginController(queue, type, reconciler, guard, manager.controllers(), this);
        informer.handle(InformerEventHandler.onAny(each -> controller.enqueue(ObjectKey.of(each))));
        controllers.add(controller);
        return controller;
    }

    @Override
    public void recordEvent(HasMetadata object, EventType type, String reason, String message) {
        if (type == EventType.NORMAL) {
            manager.events().normal(object, reason, message);
        } else {
            manager.events().warning(object, reason, message);
        }
    }

    @Override
    public InstantSource clock() {
        return manager.clock();
    }

    void awaitSync() throws InterruptedException {
        for (var informer : requested) {
            while (!informer.awaitSync(SYNC_LOG_INTERVAL)) {
                LOG.warn("{} is still waiting for {}", name, informer.resource().path());
            }
        }
    }

    synchronized void close() {
        closed = true;
        controllers.forEach(PluginController::close);
    }
}
