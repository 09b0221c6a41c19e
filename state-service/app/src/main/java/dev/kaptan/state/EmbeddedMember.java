package dev.kaptan.state;

import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.RatisEngine;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.node.StorageEngine;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.Environment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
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
        this(
                start(() ->
                        StateNodes.start(
                                properties.get(), environment, true, scrape, progress, recovered)),
                meters);
    }

    private EmbeddedMember(StateNode node, MeterRegistry meters) {
        this.node = node;
        metrics = new EtcdMetrics(node);
        metrics.bindTo(meters);
    }

    private static StateNode start(Supplier<StateNode> node) {
        try {
            return node.get();
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartupFailureMessage.describe(e), e);
        }
    }

    /** Starts a member with the default settings, which only its Java port can reach. */
    public static EmbeddedMember withoutPort(
            StorageEngine engine, MeterRegistry meters, Consumer<LocalClient> recovered)
            throws IOException {
        var defaults = properties(Map.of());
        return new EmbeddedMember(
                new StateNode(
                        engine,
                        new GrpcSettings(null, null, defaults.watchProgressInterval()),
                        StateSettingsFactory.retention(defaults),
                        () -> "",
                        recovered),
                meters);
    }

    /**
     * Returns the engine of a single member, with the default settings.
     *
     * @throws InvalidSettingException if the directory is not writable
     */
    public static StorageEngine localEngine(Path directory) {
        return new RatisEngine(
                StateSettingsFactory.ratis(properties(Map.of("state.data-dir", directory))));
    }

    private static StateProperties properties(Map<String, ?> values) {
        return new Binder(new MapConfigurationPropertySource(values))
                .bindOrCreate("state", StateProperties.class);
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
