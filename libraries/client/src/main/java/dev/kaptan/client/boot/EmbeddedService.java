package dev.kaptan.client.boot;

import dev.kaptan.client.connect.RestClientMetrics;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.inprocess.InProcessEndpoint;
import dev.kaptan.service.metrics.ProcessMetrics;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmCompilationMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmHeapPressureMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/**
 * What a service needs in place of a Spring context when it runs inside {@code kaptan up}: its
 * properties, its metrics, its health port and the order in which its parts close.
 */
public final class EmbeddedService implements AutoCloseable {

    private final StandardEnvironment environment = new StandardEnvironment();
    private final PrometheusMeterRegistry meters =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Cleanups cleanups = new Cleanups();
    private volatile Map<String, HealthIndicator> health = Map.of();
    private boolean processMetricsBound;

    private EmbeddedService(String... args) {
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(args));
        ConfigurationPropertySources.attach(environment);
        RenamedProperties.addTo(environment);
    }

    /** Builds and starts the parts of a service. */
    @FunctionalInterface
    public interface Assembly {
        void build(EmbeddedService service) throws IOException;
    }

    /**
     * Starts a service. If that fails, closes the parts that have started.
     *
     * @param args properties as {@code --name=value}, which override the environment variables
     */
    public static EmbeddedService start(Assembly assembly, String... args) {
        var service = new EmbeddedService(args);
        try {
            assembly.build(service);
            return service;
        } catch (IOException e) {
            service.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            service.close();
            throw e;
        }
    }

    public Environment environment() {
        return environment;
    }

    /** Binds a record that is annotated with {@link ConfigurationProperties}. */
    public <T> T properties(Class<T> type) {
        // Not Binder.get: its shared converter fails if services initialize it concurrently.
        return new Binder(
                        ConfigurationPropertySources.get(environment),
                        new PropertySourcesPlaceholdersResolver(environment),
                        (ConversionService) null,
                        editors -> {})
                .bindOrCreate(type.getAnnotation(ConfigurationProperties.class).value(), type);
    }

    public MeterRegistry meters() {
        return meters;
    }

    public PrometheusRegistry collectors() {
        return meters.getPrometheusRegistry();
    }

    /** Registers an action for {@link #close}, which runs the latest first. */
    public void onClose(Runnable cleanup) {
        cleanups.add(cleanup::run);
    }

    /** Opens the service's client, with the credentials in its properties. */
    public KubernetesClient client(LocalApiServer server, ComponentIdentity component) {
        var client =
                server.open(
                        properties(ClientProperties.class).credentials(),
                        component.name(),
                        new RestClientMetrics(meters));
        onClose(client::close);
        return client;
    }

    public EventRecorder events(KubernetesClient client, ComponentIdentity component) {
        var events = new ClientConfiguration().eventRecorder(client, component, meters);
        onClose(events::close);
        return events;
    }

    /**
     * Serves {@code /healthz} and {@code /metrics} on {@code server.port}. The API server decides
     * who may read the metrics.
     */
    public void serveStatus(Map<String, HealthIndicator> health, KubernetesClient authorizer)
            throws IOException {
        List<Filter> filters = List.of(new DelegatedAuthFilter(authorizer));
        var address =
                new InetSocketAddress(
                        environment.getProperty("server.address", "127.0.0.1"),
                        environment.getRequiredProperty("server.port", Integer.class));
        onClose(new StatusServer(address, statusServlet(health), filters)::close);
    }

    /**
     * Returns the servlet for {@code /healthz} and {@code /metrics}, for a server of the caller's.
     */
    public HttpServlet statusServlet(Map<String, HealthIndicator> health) {
        this.health = health;
        return new StatusServlet(this::health, this::scrape);
    }

    /** Returns the response to {@code /healthz}. */
    public InProcessEndpoint.Response health() {
        return StatusServlet.health(health);
    }

    /** Returns the metrics in the Prometheus text format. */
    public String scrape() {
        bindProcessMetrics();
        return meters.scrape();
    }

    /** Waits for the first scrape, because most clusters are never scraped. */
    private synchronized void bindProcessMetrics() {
        if (processMetricsBound) {
            return;
        }
        processMetricsBound = true;
        var collections = new JvmGcMetrics();
        var pressure = new JvmHeapPressureMetrics();
        onClose(collections::close);
        onClose(pressure::close);
        List.<MeterBinder>of(
                        collections,
                        pressure,
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new JvmInfoMetrics(),
                        new JvmCompilationMetrics(),
                        new ClassLoaderMetrics(),
                        new UptimeMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new DiskSpaceMetrics(new File(".")),
                        new ProcessMetrics())
                .forEach(binder -> binder.bindTo(meters));
    }

    @Override
    public void close() {
        cleanups.close();
    }
}
