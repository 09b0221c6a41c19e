package dev.kaptan.controller.plugin;

import dev.kaptan.client.cache.CopyingLister;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.plugin.controller.Reconciler;
import dev.kaptan.service.concurrent.PluginGuard;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/** The work queue of an added controller, with its event sources. */
final class PluginController implements dev.kaptan.plugin.controller.Controller {

    private final String name;
    private final Class<? extends HasMetadata> type;
    private final Reconciler<ObjectKey> reconciler;
    private final PluginGuard guard;
    private final ControllerFactory factory;
    private final PluginContext context;
    private final Controller<ObjectKey> main;
    private final List<Controller<ObjectKey>> mappers = new CopyOnWriteArrayList<>();

    /** The keys whose reconciliation is running, also after it has timed out. */
    private final Set<ObjectKey> running = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    PluginController(
            String name,
            Class<? extends HasMetadata> type,
            Reconciler<ObjectKey> reconciler,
            PluginGuard guard,
            ControllerFactory factory,
            PluginContext context) {
        this.name = name;
        this.type = type;
        this.reconciler = reconciler;
        this.guard = guard;
        this.factory = factory;
        this.context = context;
        this.main = factory.controller(name, 1, this::reconcile);
    }

    private ReconcileResult reconcile(ObjectKey key) {
        return guard.call(
                key.toString(),
                () -> {
                    if (!running.add(key)) {
                        return ReconcileResult.retry();
                    }
                    try {
                        return reconciler.reconcile(key);
                    } finally {
                        running.remove(key);
                    }
                });
    }

    @Override
    public PluginController owns(Class<? extends HasMetadata> dependent) {
        String kind = HasMetadata.getKind(type);
        String group = ApiVersionUtil.trimGroupOrNull(HasMetadata.getApiVersion(type));
        boolean namespaced = Namespaced.class.isAssignableFrom(type);
        context.informer(dependent)
                .handle(
                        onEveryState(object -> {
                            var owner = OwnerReferences.controllerOf(object);
                            if (owner != null
                                    && kind.equals(owner.getKind())
                                    && Objects.equals(
                                            group,
                                            ApiVersionUtil.trimGroupOrNull(
                                                    owner.getApiVersion()))) {
                                enqueue(
                                        new ObjectKey(
                                                namespaced
                                                        ? object.getMetadata().getNamespace()
                                                        : null,
                                                owner.getName()));
                            }
                        }));
        return this;
    }

    /**
     * Runs the mapper on a queue of its own, so that it cannot block the informer. Of the states
     * that an object has while it is in that queue, the first and the last are mapped.
     */
    @Override
    public <T extends HasMetadata> PluginController watches(
            Class<T> watched, Function<? super T, ? extends Collection<ObjectKey>> mapper) {
        Map<ObjectKey, List<T>> pending = new ConcurrentHashMap<>();
        var mapping =
                factory.<ObjectKey>controller(
                        name + "-watch-" + mappers.size(),
                        1,
                        key -> {
                            List<T> states = pending.getOrDefault(key, List.of());
                            for (T state : states) {
                                guard.call(
                                                key.toString(),
                                                () ->
                                                        List.<ObjectKey>copyOf(
                                                                mapper.apply(
                                                                        CopyingLister.copy(state))))
                                        .forEach(this::enqueue);
                            }
                            pending.computeIfPresent(
                                    key, (same, now) -> now == states ? null : now);
                            return ReconcileResult.done();
                        });
        mappers.add(mapping);
        context.informer(watched)
                .handle(
                        onEveryState((T object) -> {
                            if (!closed) {
                                pending.merge(
                                        ObjectKey.of(object),
                                        List.of(object),
                                        (earlier, latest) -> List.of(earlier.getFirst(), object));
                                mapping.queue().add(ObjectKey.of(object));
                            }
                        }));
        return this;
    }

    private static <T extends HasMetadata> InformerEventHandler<T> onEveryState(
            Consumer<T> handler) {
        return new InformerEventHandler<>() {
            @Override
            public void added(T object) {
                handler.accept(object);
            }

            @Override
            public void updated(T before, T after) {
                handler.accept(before);
                handler.accept(after);
            }

            @Override
            public void deleted(T last) {
                handler.accept(last);
            }
        };
    }

    @Override
    public PluginController workers(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("workers must be at least 1, not " + count);
        }
        main.setWorkers(count);
        return this;
    }

    @Override
    public void enqueue(ObjectKey key) {
        main.queue().add(key);
    }

    @Override
    public void start() {
        mappers.forEach(Controller::start);
        main.start();
    }

    @Override
    public void close() {
        closed = true;
        mappers.forEach(Controller::close);
        main.close();
    }
}
