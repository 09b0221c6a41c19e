package dev.kaptan.state;

import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.StateNode;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.convert.ConversionService;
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
     * @param scrape renders {@code meters} for the client port
     * @param recovered receives the Java port before the etcd endpoint starts
     * @throws IllegalStateException with one line that says why the start failed and what to do
     */
    public EmbeddedMember(
            Environment environment,
            MeterRegistry meters,
            Supplier<String> scrape,
            StartupProgress progress,
            Consumer<LocalClient> recovered) {
        try {
            var properties =
                    binder(environment).bindOrCreate("kaptan.state", StateProperties.class);
            node = StateConfiguration.start(properties, environment, scrape, progress, recovered);
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartupFailureMessage.describe(e), e);
        }
        metrics = new EtcdMetrics(node);
        metrics.bindTo(meters);
    }

    /**
     * Not {@code Binder.get}: its shared converter fails if services initialize it concurrently.
     */
    private static Binder binder(Environment environment) {
        return new Binder(
                ConfigurationPropertySources.get(environment),
                new PropertySourcesPlaceholdersResolver(environment),
                (ConversionService) null,
                _ -> {});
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
