package dev.kaptan.controller.plugin;

import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.concurrent.PluginGuard;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** An added controller with its guards, which count its abandoned calls across leadership terms. */
public final class AddedController {
    private static final Logger LOG = LoggerFactory.getLogger(AddedController.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final ControllerPlugin plugin;
    private final String name;
    private final PluginGuard guard;
    private final PluginGuard closeGuard;

    /**
     * Wraps a plugin.
     *
     * @throws IllegalArgumentException if its name is not a DNS label
     */
    public AddedController(ControllerPlugin plugin) {
        this.plugin = plugin;
        this.name = plugin.name();
        if (!name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    "the controller name \"%s\" is not a DNS label: override name() in %s"
                            .formatted(name, plugin.getClass().getName()));
        }
        // The work queue treats API errors as it does for built-in controllers.
        this.guard =
                new PluginGuard(
                        name, plugin.timeout(), KubernetesClientException.class::isInstance);
        this.closeGuard = new PluginGuard(name, CLOSE_TIMEOUT);
    }

    /**
     * Returns the controller for one term. The plugin is created only after the start, so that
     * neither it nor its informers can delay the built-in controllers.
     */
    public ControlLoop create(ManagerContext shared) {
        return new Term(shared.of(name));
    }

    private final class Term implements ControlLoop {
        private final ManagerContext manager;
        private final Controller<String> starter;
        private final AtomicReference<@Nullable PluginContext> context = new AtomicReference<>();
        private final AtomicReference<@Nullable ControlLoop> loop = new AtomicReference<>();

        Term(ManagerContext manager) {
            this.manager = manager;
            starter = manager.controllers().controller(name + "-start", 1, key -> begin());
            starter.queue().add(name);
        }

        @Override
        public void start() {
            starter.start();
        }

        private ReconcileResult begin() throws InterruptedException {
            var own = new PluginContext(name, guard, manager);
            context.set(own);
            try {
                ControlLoop created = guard.call("", () -> plugin.create(own));
                loop.set(created);
                own.awaitSync();
                guard.run("", created::start);
                return ReconcileResult.done();
            } catch (RuntimeException failure) {
                stop();
                throw failure;
            }
        }

        @Override
        public void close() {
            starter.close();
            stop();
        }

        /** Stops the workers before it calls the plugin, whose {@code close} may fail. */
        private void stop() {
            var own = context.getAndSet(null);
            var created = loop.getAndSet(null);
            boolean interrupted = Thread.interrupted();
            try {
                if (own != null) {
                    own.close();
                }
                if (created != null) {
                    closeGuard.run("", created::close);
                }
            } catch (PluginGuard.PluginException logged) {
                LOG.debug("{} was not closed", name, logged);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
