package dev.kaptan.agent.assembly;

import dev.kaptan.agent.volume.ContainerLogLinker;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RuntimeEventSubscription;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refreshes the cache of containers and their log links from the runtime. Not thread-safe. */
final class RuntimeRelister {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeRelister.class);

    private final ContainerRuntime runtime;
    private final RuntimePodCache cache;
    private final @Nullable ContainerLogLinker logLinker;
    private String lastFailure = "";

    /**
     * @param logLinker null if containers have no log files
     */
    RuntimeRelister(
            ContainerRuntime runtime,
            RuntimePodCache cache,
            @Nullable ContainerLogLinker logLinker) {
        this.runtime = runtime;
        this.cache = cache;
        this.logLinker = logLinker;
    }

    RuntimePodCache cache() {
        return cache;
    }

    RuntimeEventSubscription onRuntimeEvent(Runnable listener) {
        return runtime.onChange(id -> listener.run());
    }

    /** Returns false if the runtime does not respond. Logs a persistent failure only once. */
    boolean relist() {
        try {
            cache.relist();
            if (logLinker != null) {
                logLinker.sync(
                        cache.all().values().stream()
                                .flatMap(pod -> pod.containers().stream())
                                .toList());
            }
            lastFailure = "";
            return true;
        } catch (ContainerRuntimeException failure) {
            var message = String.valueOf(failure.getMessage());
            if (!message.equals(lastFailure)) {
                LOG.warn("The container runtime is not responding: {}", message);
                lastFailure = message;
            }
            return false;
        }
    }
}
