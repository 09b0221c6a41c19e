package dev.kaptan.cli.cluster;

import dev.kaptan.agent.boot.AgentConfiguration;
import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.standalone.api.ApiClientFactory;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ComponentArguments;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.process.StandaloneCluster;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs all services of a cluster in the test's JVM, with simulated containers. */
public final class InMemoryCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ComponentArguments arguments;
    private final InMemoryContainerRuntime runtime;
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final KubernetesClient client;
    private ConfigurableApplicationContext agent;

    /**
     * Starts a cluster, and returns once it accepts Pods.
     *
     * @param script the behavior of the containers
     */
    public InMemoryCluster(Path directory, ContainerScript script) throws Exception {
        this(directory, script, (server, kubeconfig) -> {});
    }

    /** Creates objects before the controllers, the scheduler and the node start. */
    public interface DataSeeder {

        /**
         * @param kubeconfig the admin kubeconfig
         */
        void seed(URI server, Path kubeconfig) throws Exception;
    }

    /** Starts the controllers and a scheduler once the API server responds. */
    interface ControllersAndScheduler {
        List<AutoCloseable> start(ComponentArguments arguments) throws Exception;
    }

    /** Starts a cluster whose API server has objects before the other services start. */
    public InMemoryCluster(Path directory, ContainerScript script, DataSeeder seeder)
            throws Exception {
        this(directory, script, seeder, InMemoryCluster::startControllersAndScheduler);
    }

    /** Starts Kaptan's controllers and scheduler. */
    static List<AutoCloseable> startControllersAndScheduler(ComponentArguments arguments) {
        return List.of(
                ControllerApplication.start(arguments.controllers()),
                SchedulerApplication.start(arguments.scheduler()));
    }

    InMemoryCluster(
            Path directory,
            ContainerScript script,
            DataSeeder seeder,
            ControllersAndScheduler controllersAndScheduler)
            throws Exception {
        this(
                directory,
                script,
                seeder,
                controllersAndScheduler,
                arguments -> GatewayApplication.start(arguments.gateway()));
    }

    /** Starts an API server on the cluster's store. */
    interface ApiServerStarter {
        AutoCloseable start(ComponentArguments arguments) throws Exception;
    }

    InMemoryCluster(
            Path directory,
            ContainerScript script,
            DataSeeder seeder,
            ControllersAndScheduler controllersAndScheduler,
            ApiServerStarter apiServer)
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
        arguments = new ComponentArguments(options, pki);
        runtime = new InMemoryContainerRuntime(Clock.systemUTC(), script);
        running.push(StandaloneCluster.startStore(options, pki));
        running.push(apiServer.start(arguments));
        client = ApiClientFactory.client(pki.kubeconfig("kubeconfig"));
        await("an API server", this::isApiReady, ready -> ready);
        seeder.seed(server(), kubeconfig());
        controllersAndScheduler.start(arguments).forEach(running::push);
        agent = startAgent();
        await("a node and an account for Pods", this::acceptsPods, ready -> ready);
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

    /** Starts the agent without the service proxy, which would write host-wide rules. */
    private ConfigurableApplicationContext startAgent() {
        var application =
                SpringApplicationFactory.application(AgentConfiguration.class, "agent", 0);
        application.addInitializers(context ->
                ((GenericApplicationContext) context)
                        .registerBean(
                                "memoryRuntime",
                                ContainerRuntime.class,
                                () -> runtime,
                                bean -> bean.setPrimary(true)));
        var usual =
                Arrays.stream(arguments.agent(0))
                        .filter(each -> !each.startsWith("--kaptan.agent.service-proxy"));
        return application.run(
                Stream.concat(usual, Stream.of("--kaptan.agent.max-pods=1000"))
                        .toArray(String[]::new));
    }

    void restartAgent() {
        agent.close();
        agent = startAgent();
    }

    public InMemoryContainerRuntime runtime() {
        return runtime;
    }

    public KubernetesClient client() {
        return client;
    }

    public URI server() {
        return URI.create(arguments.options().server());
    }

    /** Returns the admin kubeconfig. */
    public Path kubeconfig() {
        return arguments.pki().kubeconfig("kubeconfig");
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
    public void close() throws Exception {
        client.close();
        agent.close();
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }
}
