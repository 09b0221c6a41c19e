package dev.kaptan.state;

import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.StateNode;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.core.env.Environment;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** A store member inside another service's process, without a Spring context of its own. */
public final class EmbeddedMember implements AutoCloseable {

    private final StateNode node;
    private final EtcdMetrics metrics;

    /**
     * Starts the member.
     *
     * @param properties may throw if a value is invalid
     * @param environment holds the properties of other storage engines
     * @param scrape renders {@code meters} for the client port
     * @param recovered receives the Java port before the etcd endpoint starts
     * @throws IllegalStateException with one line that says why the start failed and what to do
     */
    public EmbeddedMember(
            Supplier<StateProperties> properties,
            Environment environment,
            MeterRegistry meters,
            Supplier<String> scrape,
            StartupProgress progress,
            Consumer<LocalClient> recovered) {
        try {
            node =
                    StateNodes.start(
                            properties.get(), environment, true, scrape, progress, recovered);
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartupFailureMessage.describe(e), e);
        }
        metrics = new EtcdMetrics(node);
        metrics.bindTo(meters);
    }

    public StateNode node() {
        return node;
    }

    @Override
    public void close() {
        metrics.close();
        node.close();
    }
}
