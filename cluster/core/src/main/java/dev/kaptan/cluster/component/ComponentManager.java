package dev.kaptan.cluster.component;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Starts the components of a cluster concurrently, and stops them in reverse order. Thread-safe.
 */
public final class ComponentManager implements AutoCloseable {

    private record Running(Component.Status status, Cleanups stop) {}

    private final List<Component> components;
    private final Map<Component, Running> running = new ConcurrentHashMap<>();
    private final Set<Component> ready = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lifecycle = new ReentrantLock();
    private boolean closed;

    /**
     * @param components each after those that it depends on
     */
    public ComponentManager(List<Component> components) {
        this.components = List.copyOf(components);
    }

    public List<String> names() {
        return components.stream().map(Component::name).toList();
    }

    /**
     * Starts those of the named components that are not running.
     *
     * @throws UserException if there is no component of a name
     * @throws StartupException for the first component that fails; the others keep running
     */
    public void start(Collection<String> names) {
        lifecycle.lock();
        try {
            if (closed) {
                throw new IllegalStateException("the cluster is closed");
            }
            var starts = new LinkedHashMap<Component, CompletableFuture<Void>>();
            for (var component : select(names)) {
                if (!running.containsKey(component)) {
                    starts.put(component, startInBackground(component));
                }
            }
            // Not interruptible, so that no component is still starting when the cluster closes.
            starts.values().forEach(start -> start.exceptionally(failure -> null).join());
            starts.forEach(ComponentManager::requireStarted);
        } finally {
            lifecycle.unlock();
        }
    }

    private CompletableFuture<Void> startInBackground(Component component) {
        var started = new CompletableFuture<Void>();
        Thread.ofPlatform()
                .daemon()
                .name("start-" + component.name())
                .start(() -> {
                    var stop = new Cleanups();
                    try {
                        running.put(component, new Running(component.start(stop), stop));
                        started.complete(null);
                    } catch (IOException
                            | InterruptedException
                            | RuntimeException
                            | Error failure) {
                        try {
                            stop.close();
                        } finally {
                            started.completeExceptionally(failure);
                        }
                    }
                });
        return started;
    }

    private static void requireStarted(Component component, CompletableFuture<Void> start) {
        if (start.isCompletedExceptionally()) {
            var failure = start.exceptionNow();
            throw failure instanceof StartupException described
                    ? described
                    : StartupException.of(component.name(), failure);
        }
    }

    /**
     * Stops those of the named components that are running.
     *
     * @throws UserException if there is no component of a name
     */
    public void stop(Collection<String> names) {
        lifecycle.lock();
        try (var stops = new Cleanups()) {
            for (var component : select(names)) {
                var started = running.remove(component);
                ready.remove(component);
                if (started != null) {
                    stops.add(started.stop());
                }
            }
        } finally {
            lifecycle.unlock();
        }
    }

    private List<Component> select(Collection<String> names) {
        var known = names();
        for (var name : names) {
            if (!known.contains(name)) {
                throw new UserException(
                        "there is no component '%s'; the components are %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
        return components.stream().filter(each -> names.contains(each.name())).toList();
    }

    /** Returns the parts of the running components that have work to do now. */
    public List<String> busy() {
        return components.stream()
                .map(running::get)
                .filter(Objects::nonNull)
                .flatMap(each -> each.status().busy().get().stream())
                .distinct()
                .toList();
    }

    /** Returns the components that are not running or have not become ready since their start. */
    public List<String> unready() {
        running.forEach((component, started) -> {
            if (!ready.contains(component) && started.status().ready().getAsBoolean()) {
                ready.add(component);
            }
        });
        return components.stream()
                .filter(each -> !ready.contains(each) || !running.containsKey(each))
                .map(Component::name)
                .toList();
    }

    @Override
    public void close() {
        lifecycle.lock();
        try {
            closed = true;
            stop(names());
        } finally {
            lifecycle.unlock();
        }
    }
}
