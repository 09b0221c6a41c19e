package dev.kaptan.api.engine.metrics;

import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.subresource.NodeAddress;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.WaitingThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Measures several nodes at the same time; one that does not answer is left out. */
final class Measurements {
    private static final Logger LOG = LoggerFactory.getLogger(Measurements.class);

    /** Nobody waits longer for nodes that do not answer. */
    private static final long LONGEST_SECONDS = 5;

    private final Resources resources;
    private final UsageReader reader;
    private final Clock clock;
    private final Map<String, NodeUsage> nodes = new ConcurrentHashMap<>();

    Measurements(Resources resources, UsageReader reader, Clock clock) {
        this.resources = resources;
        this.reader = reader;
        this.clock = clock;
    }

    Map<String, Measurement> of(Collection<String> names) {
        var measured = new ConcurrentHashMap<String, Measurement>();
        var calls = names.stream().map(name -> measuring(name, measured)).toList();
        try (var threads = WaitingThreads.perTask("measurement")) {
            threads.invokeAll(calls, LONGEST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return Map.copyOf(measured);
    }

    private Callable<Void> measuring(String name, Map<String, Measurement> into) {
        return () -> {
            try {
                into.put(name, node(name).get());
            } catch (UncheckedIOException | ApiException | IllegalArgumentException e) {
                LOG.debug("usage of node {} is unknown: {}", name, e.getMessage());
            }
            return null;
        };
    }

    private NodeUsage node(String name) {
        return nodes.computeIfAbsent(
                name,
                absent ->
                        new NodeUsage(
                                () -> {
                                    var address = NodeAddress.of(resources, name);
                                    return reader.summary(name, address.host(), address.port());
                                },
                                clock));
    }

    /** Forgets nodes that are gone. */
    void keep(Collection<String> present) {
        nodes.keySet().retainAll(present);
    }
}
