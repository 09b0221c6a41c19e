package dev.kaptan.agent.stats;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Collects the resource usage of running containers. */
public final class ContainerUsageCollector {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerUsageCollector.class);

    private ContainerUsageCollector() {}

    /**
     * Measures all containers concurrently, because Docker takes a second for each.
     *
     * @param measure returns the usage for a container ID, or null if the container is no longer
     *     running
     * @return the usages in container order, omitting containers that cannot be measured
     */
    public static Map<Container, ContainerUsage> of(
            Collection<Container> containers, Function<String, @Nullable ContainerUsage> measure) {
        var measured = new ConcurrentHashMap<String, ContainerUsage>();
        try (var threads = BlockingIoThreads.perTask("usage")) {
            containers.forEach(each -> threads.execute(() -> add(each.id(), measure, measured)));
        }
        var usages = new LinkedHashMap<Container, ContainerUsage>();
        for (var container : containers) {
            var usage = measured.get(container.id());
            if (usage != null) {
                usages.put(container, usage);
            }
        }
        return usages;
    }

    private static void add(
            String id,
            Function<String, @Nullable ContainerUsage> measure,
            Map<String, ContainerUsage> measured) {
        try {
            var usage = measure.apply(id);
            if (usage != null) {
                measured.put(id, usage);
            }
        } catch (ContainerRuntimeException e) {
            LOG.debug("the usage of {} is unknown: {}", id, e.getMessage());
        }
    }
}
