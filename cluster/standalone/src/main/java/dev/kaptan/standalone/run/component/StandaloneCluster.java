package dev.kaptan.standalone.run.component;

import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.agent.network.SharedHostNetwork;
import dev.kaptan.client.boot.DelegatedAuthFilter;
import dev.kaptan.client.boot.PodTracers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.RestClientMetrics;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ControllerManagerComponent;
import dev.kaptan.cluster.component.SchedulerComponent;
import dev.kaptan.cluster.component.ServiceSetup;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.gateway.Gateway;
import dev.kaptan.gateway.GatewayContext;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.service.trace.TracingProperty;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceMetrics;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.store.StoreComponent;
import dev.kaptan.state.node.StateNode;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The preset of {@code kaptan up} (ADR 67): a persistent store, the HTTPS gateway, and node agents
 * that run containers. Components authenticate with the certificates of the data directory.
 */
public final class StandaloneCluster implements Backend {

    private final ServiceSettings settings;
    private final ClusterOptions options;
    private final @Nullable ContainerRuntime runtime;
    private final InProcessGateway gateway = new InProcessGateway();
    private final @Nullable StoreComponent store;
    private final List<NodeAgentComponent> agents = new ArrayList<>();
    private @Nullable KaptanCluster built;

    /**
     * @param runtime replaces the engine of the options, and leaves the host's network alone; null
     *     to use that engine
     */
    public StandaloneCluster(ServiceSettings settings, @Nullable ContainerRuntime runtime) {
        this.settings = settings;
        this.options = settings.options();
        this.runtime = runtime;
        this.store = options.etcd() == null ? new StoreComponent(settings) : null;
    }

    /** Assembles the cluster without starting it. Call it only once. */
    public KaptanCluster build() {
        var builder =
                KaptanCluster.builder()
                        .backend(this)
                        .plugins(options.features().components().plugins().all())
                        .disable(options.features().components().disabled());
        if (PortPublisher.isNeeded()) {
            builder.disable(BuiltInComponent.SERVICELB.key()); // the port publisher takes its place
        }
        built = builder.build();
        return built;
    }

    /**
     * Starts all services. The API server may not be ready yet when this returns.
     *
     * @throws StartupException if a service fails to start; the others are then stopped
     */
    public KaptanCluster start() {
        var cluster = build();
        if (store != null && store.changesMembers()) {
            cluster.start(StoreComponent.NAME);
        }
        return cluster.start();
    }

    @Override
    public List<Component> apiServer(Plugins plugins) {
        var server = new GatewayComponent(plugins);
        return store == null ? List.of(server) : List.of(store, server);
    }

    private final class GatewayComponent implements Component {

        private final Plugins plugins;

        GatewayComponent(Plugins plugins) {
            this.plugins = plugins;
        }

        @Override
        public String name() {
            return API_SERVER;
        }

        @Override
        public Status start(Cleanups stop) {
            stop.add(gateway);
            var properties = settings.gateway();
            var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            stop.add(meters::close);
            var local = store == null ? null : store.localStore();
            Gateway.start(
                    new GatewayContext(
                            properties,
                            meters,
                            stop.own(
                                    local == null
                                            ? Gateway.etcdStore(properties, meters)
                                            : local.apply(meters)),
                            plugins,
                            List.of(),
                            gateway,
                            TracingProperty.endpoint(settings.environment()::getProperty)),
                    stop);
            return Status.READY;
        }
    }

    @Override
    public List<Component> nodeAgents(ComponentClients clients) {
        var host =
                runtime != null || options.engine() instanceof NodeEngine.Simulated
                        ? null
                        : new SharedHostNetwork();
        var shared = new NodeAgentComponent.Shared(settings, clients, gateway, runtime, host);
        var processes = new ArrayList<Component>();
        for (int i = 0; i < options.agents(); i++) {
            if (options.isInNamespace(i)) {
                processes.add(new NodeAgentProcess(options, i, this::stopTime));
            } else {
                agents.add(new NodeAgentComponent(shared, i));
            }
        }
        // The hosts of a control plane would each simulate the same Nodes.
        if (options.controlPlane() == null) {
            processes.add(
                    new AgentlessNodesComponent(options, clients, gateway.endpoints(), clock()));
        }
        processes.add(
                new ControlPlanePods(
                        options,
                        clients,
                        gateway.endpoints(),
                        () -> Objects.requireNonNull(built).unready()));
        return Stream.concat(agents.stream(), processes.stream()).toList();
    }

    @Override
    public KubernetesClient openClient(ComponentIdentity component, MeterRegistry meters) {
        var kubeconfig =
                switch (component.name()) {
                    case "kubelet" -> "kubelet-" + component.host() + ".conf";
                    case AgentlessNodesComponent.NAME, ControlPlanePods.NAME -> "kubeconfig";
                    case SchedulerSettings.COMPONENT -> "scheduler.conf";
                    default -> "controller-manager.conf";
                };
        return open(kubeconfig, component.name(), new RestClientMetrics(meters));
    }

    @Override
    public KubernetesClient openAdminClient() {
        return open("kubeconfig", "kaptan", new Interceptor() {});
    }

    /** Opens an in-process client with a kubeconfig of the cluster's PKI. The caller closes it. */
    public KubernetesClient open(String kubeconfig, String program, Interceptor requests) {
        return KubernetesClientFactory.open(
                new Credentials.Kubeconfig(settings.pki().kubeconfig(kubeconfig)),
                program,
                requests,
                gateway);
    }

    @Override
    public String kubeconfig() throws IOException {
        return FileLimit.SETTINGS.readString(settings.pki().kubeconfig("kubeconfig"));
    }

    @Override
    public ServiceSetup<ControllerSettings> controllerManager() throws IOException {
        var properties = settings.controllers();
        return new ServiceSetup<>(
                properties
                        .settings()
                        .withSimulatedNodes(name -> gateway.endpoints().simulatorOf(name) != null),
                properties.election(),
                new StatusPort(ControllerManagerComponent.NAME, ServiceSettings.CONTROLLERS_PORT));
    }

    @Override
    public ServiceSetup<SchedulerSettings> scheduler(Plugins plugins) {
        var properties = settings.scheduler();
        return new ServiceSetup<>(
                properties.settings(plugins),
                properties.election(),
                new StatusPort(SchedulerComponent.NAME, ServiceSettings.SCHEDULER_PORT));
    }

    /** Serves {@code /healthz} and {@code /metrics} on upstream's port, shifted as the API's is. */
    private final class StatusPort implements Telemetry {

        private final ServiceMetrics metrics = new ServiceMetrics();
        private final String component;
        private final int port;

        StatusPort(String component, int upstreamPort) {
            this.component = component;
            this.port = options.offsetPort(upstreamPort);
        }

        @Override
        public MeterRegistry meters() {
            return metrics.meters();
        }

        @Override
        public PodTracer tracer(Cleanups stop) {
            return PodTracers.of(settings.environment(), "kaptan-" + component, stop);
        }

        @Override
        public void publish(
                Supplier<List<String>> waitingFor, KubernetesClient authorizer, Cleanups stop)
                throws IOException {
            var status = new StatusServlet(waitingFor, stop.own(metrics)::scrape);
            var host =
                    settings.environment().getProperty("server.address", ClusterOptions.LOOPBACK);
            stop.add(
                    new StatusServer(
                            new InetSocketAddress(host, port),
                            status,
                            new DelegatedAuthFilter(authorizer)));
            gateway.endpoints().addComponent(component, status::health);
        }
    }

    @Override
    public Clock clock() {
        return Clock.systemUTC();
    }

    @Override
    public ControllerFactory workQueues(ComponentIdentity component, MeterRegistry meters) {
        return new ControllerFactory(meters, new MonotonicClock(), component.name());
    }

    /** Returns the highest revision that a store member of this process has applied. */
    public long revision() {
        return members().mapToLong(node -> node.store().readLocally().revision()).max().orElse(0);
    }

    /** Returns the client URLs of the store members on other hosts. */
    public List<URI> otherMembers() {
        return members()
                .map(node -> node.store().status())
                .flatMap(status ->
                        status.members().stream()
                                .filter(each -> each.id() != status.self().id())
                                .flatMap(each -> each.clientUrls().stream()))
                .map(URI::create)
                .toList();
    }

    /** Returns the store members that run in this process. */
    public Stream<StateNode> members() {
        return store == null ? Stream.empty() : store.running().stream();
    }

    /** Records in the metrics that the node certificates could not be renewed. */
    public void recordRenewalFailure() {
        agents().forEach(agent -> {
            agent.recordRenewalFailure(false);
            agent.recordRenewalFailure(true);
        });
    }

    /**
     * Returns the extra time that shutdown may take, because each node may terminate its Pods
     * first.
     */
    public Duration stopTime() {
        return agents().map(NodeAgent::extraShutdownTimeout)
                .findFirst()
                .orElse(Duration.ZERO)
                .multipliedBy(options.agents());
    }

    private Stream<NodeAgent> agents() {
        return agents.stream().flatMap(each -> Stream.ofNullable(each.agent()));
    }
}
