package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.subresource.NodeAddress;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Scrapes several nodes concurrently and omits those that do not respond. */
final class NodeMetricsCollector {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMetricsCollector.class);

    /** The maximum time to wait for unresponsive nodes. */
    private static final long TIMEOUT_SECONDS = 5;

    private final ServedResources resources;
    private final KubeletStatsReader reader;
    private final Clock clock;
    private final Map<String, NodeUsageScraper> nodes = new ConcurrentHashMap<>();

    NodeMetricsCollector(ServedResources resources, KubeletStatsReader reader, Clock clock) {
        this.resources = resources;
        this.reader = reader;
        this.clock = clock;
    }

    Map<String, NodeUsageWindow> of(Collection<String> names) {
        var measured = new ConcurrentHashMap<String, NodeUsageWindow>();
        var calls = names.stream().map(name -> measuring(name, measured)).toList();
        try (var threads = BlockingIoThreads.perTask("measurement")) {
            threads.invokeAll(calls, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return Map.copyOf(measured);
    }

    private Callable<Void> measuring(String name, Map<String, NodeUsageWindow> into) {
        return () -> {
            try {
                into.put(name, node(name).get());
            } catch (UncheckedIOException | ApiException | IllegalArgumentException e) {
                LOG.debug("usage of node {} is unknown: {}", name, e.getMessage());
            }
            return null;
        };
    }

    private NodeUsageScraper node(String name) {
        return nodes.computeIfAbsent(
                name,
                absent ->
                        new NodeUsageScraper(
                                () -> {
                                    var address = NodeAddress.of(resources, name);
                                    return reader.summary(name, address.host(), address.port());
                                },
                                clock));
    }

    /** Drops the state of deleted nodes. */
    void retainOnly(Collection<String> present) {
        nodes.keySet().retainAll(present);
    }
}
