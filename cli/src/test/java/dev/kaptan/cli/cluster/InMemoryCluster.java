package dev.kaptan.cli.cluster;

import dev.kaptan.agent.boot.AgentConfiguration;
import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.api.ApiClientFactory;
import dev.kaptan.standalone.component.StandaloneCluster;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.store.StoreComponent;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The cluster of {@code kaptan up} in the test's JVM, with scripted containers on one node. */
public final class InMemoryCluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String AGENT = "node-agent node-1";

    final ServiceSettings settings;
    final StandaloneCluster preset;
    final KaptanCluster components;
    private final InMemoryContainerRuntime runtime;
    private final Cleanups running = new Cleanups();
    private final KubernetesClient client;

    /**
     * Starts a cluster, and returns once it accepts Pods.
     *
     * @param script the behavior of the containers
     */
    public InMemoryCluster(Path directory, ContainerScript script) throws Exception {
        this(directory, script, Map.of(), cluster -> cluster.components.start());
    }

    /** Creates objects before the controllers, the scheduler and the node start. */
    public interface DataSeeder {
        /**
         * @param kubeconfig the admin kubeconfig
         */
        void seed(URI server, Path kubeconfig) throws Exception;
    }

    /** Starts a cluster whose API server has objects before the other services start. */
    public InMemoryCluster(Path directory, ContainerScript script, DataSeeder seeder)
            throws Exception {
        this(
                directory,
                script,
                Map.of(),
                cluster -> {
                    cluster.startApiServer();
                    seeder.seed(cluster.server(), cluster.kubeconfig());
                    cluster.components.start();
                });
    }

    /** Starts the components of a cluster, or others in their place. */
    interface Startup {
        void run(InMemoryCluster cluster) throws Exception;
    }

    /**
     * @param properties of the services, as a user's environment variables would set them
     */
    InMemoryCluster(
            Path directory, ContainerScript script, Map<String, Object> properties, Startup startup)
            throws Exception {
        var options = FreePorts.options(directory, 1, new NodeEngine.Docker("unix:///unused.sock"));
        var pki = new ClusterPki(options.dataDirectory(), Clock.systemUTC());
        pki.ensure(
                new CertificateSubjects(
                        options.server(),
                        options.server(),
                        List.of(ClusterOptions.LOOPBACK, "localhost"),
                        ServiceNetwork.DEFAULT.apiIp(),
                        List.of(
                                new CertificateSubjects.Node(
                                        "node-1", List.of(ClusterOptions.LOOPBACK)))));
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("fixture", Map.of("kaptan.agent.max-pods", 1000)));
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        ConfigurationPropertySources.attach(environment);
        settings = new ServiceSettings(options, pki, environment);
        runtime = new InMemoryContainerRuntime(Clock.systemUTC(), script);
        preset = new StandaloneCluster(settings, runtime);
        components = running.own(preset.build());
        client = ApiClientFactory.client(kubeconfig());
        startup.run(this);
        await("a node and an account for Pods", this::acceptsPods, ready -> ready);
    }

    /** Starts the store and the API server, and waits until that is ready. */
    void startApiServer() {
        components.start(StoreComponent.NAME, KaptanCluster.API_SERVER);
        awaitApiServer();
    }

    void awaitApiServer() {
        await("an API server", this::isApiReady, ready -> ready);
    }

    /** Closes a process or service before the cluster's own components. */
    void own(AutoCloseable service) {
        running.add(service);
    }

    private boolean isApiReady() {
        try {
            return client.raw("/readyz") != null;
        } catch (KubernetesClientException notYet) {
            return false;
        }
    }

    /** A request may time out on a busy host; the next poll retries. */
    private boolean acceptsPods() {
        try {
            return client.nodes().withName("node-1").get() != null
                    && client.serviceAccounts().inNamespace("default").withName("default").get()
                            != null;
        } catch (KubernetesClientException late) {
            return false;
        }
    }

    /**
     * Starts the controllers, the scheduler and the agent as the Spring Boot services of Compose.
     */
    void startSeparateServices() {
        var pki = settings.pki();
        own(
                ControllerApplication.start(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("controller-manager.conf"),
                        "--kaptan.controller.root-ca=" + pki.file("ca.crt"),
                        "--server.port=0"));
        own(
                SchedulerApplication.start(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("scheduler.conf"),
                        "--server.port=0"));
        var agent = SpringApplicationFactory.application(AgentConfiguration.class, "agent", 0);
        agent.addInitializers((GenericApplicationContext beans) -> {
            beans.registerBean(
                    "memoryRuntime",
                    ContainerRuntime.class,
                    () -> runtime,
                    bean -> bean.setPrimary(true));
        });
        var node = settings.agent(0, false).agent();
        own(
                agent.run(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("kubelet-node-1.conf"),
                        "--kaptan.agent.node-name=" + node.nodeName(),
                        "--kaptan.agent.data-dir=" + node.dataDir(),
                        "--kaptan.agent.listen=" + node.listen(),
                        "--kaptan.agent.max-pods=" + node.maxPods(),
                        "--kaptan.agent.tls.certificate=" + node.tls().certificate(),
                        "--kaptan.agent.tls.key=" + node.tls().key(),
                        "--kaptan.agent.tls.client-ca=" + node.tls().clientCa()));
    }

    void startAgent() {
        components.start(AGENT);
    }

    void restartAgent() {
        components.stop(AGENT);
        startAgent();
    }

    public InMemoryContainerRuntime runtime() {
        return runtime;
    }

    public KubernetesClient client() {
        return client;
    }

    public URI server() {
        return URI.create(settings.options().server());
    }

    /** Returns the admin kubeconfig. */
    public Path kubeconfig() {
        return settings.pki().kubeconfig("kubeconfig");
    }

    /** Polls until the value satisfies the condition. A request that times out is retried. */
    public static <T> T await(String what, Supplier<T> probe, Predicate<T> condition) {
        return Polling.await(what, TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)

                // Awaitility never passes null to a predicate.
                .until(
                        () -> Optional.ofNullable(probe.get()),
                        value -> condition.test(value.orElse(null)))
                .orElse(null);
    }

    @Override
    public void close() {
        client.close();
        running.close();
    }
}
