package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Creates controllers when the first object of their kind appears. Until then, they have no
 * workers, indexes or metrics, and handle no Pod or Node events.
 */
public final class LazyControlLoops implements ControlLoop {

    private final ManagerContext context;
    private final Controller<String> activation;
    private final Map<String, Supplier<ControlLoop>> pending = new ConcurrentHashMap<>();
    private final List<ControlLoop> running = new ArrayList<>();
    private boolean closed;

    public LazyControlLoops(ManagerContext context) {
        this.context = context;
        activation = context.controllers().controller("controller_activation", 1, this::activate);
    }

    /**
     * Registers a controller that has nothing to do without objects of its kind.
     *
     * @param others all other kinds whose informers its constructor requests. They are requested
     *     now, so that they have synced when the controller starts.
     */
    public void add(
            Class<? extends HasMetadata> kind,
            List<Class<? extends HasMetadata>> others,
            Supplier<ControlLoop> controller) {
        var name = kind.getSimpleName();
        pending.put(name, controller);
        others.forEach(context.informers()::of);
        context.informers()
                .of(kind)
                .handle(
                        InformerEventHandler.onAny(any -> {
                            if (pending.containsKey(name)) {
                                activation.queue().add(name);
                            }
                        }));
    }

    private synchronized ReconcileResult activate(String name) {
        var controller = pending.get(name);
        if (controller != null && !closed) {
            var loop = controller.get();
            pending.remove(name);
            running.add(loop);
            loop.start();
        }
        return ReconcileResult.done();
    }

    @Override
    public void start() {
        activation.start();
    }

    @Override
    public void close() {
        activation.close();
        synchronized (this) {
            closed = true;
            running.forEach(ControlLoop::close);
        }
    }
}
