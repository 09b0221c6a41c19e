package dev.kaptan.standalone.run;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.gateway.node.NodeStreamConnector;
import dev.kaptan.gateway.node.ProxyRequestForwarder;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.http.SecondaryAddressListener;
import dev.kaptan.service.tls.TlsContexts;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.run.component.JoinedNodeAgent;
import dev.kaptan.standalone.supervisor.install.Installation;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A node on the embedded engine, for one cluster in memory after the other (ADR 129). Its data
 * directory keeps the images, the certificates and the address ranges. Thread-safe.
 */
public final class EmbeddedNode implements RealNodes, AutoCloseable {

    /** Of the API server, for the agent and for Pods. The agent's own port is derived from it. */
    private static final int PORT = 18443;

    /** Stops the containers if this process is killed, which closes the input. */
    private static final String WATCHDOG = "trap '' HUP INT TERM; read -r line || exec \"$@\"";

    /** The reasons for which a container waits although nothing has failed. */
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    private static final RequestHandler NO_CLUSTER =
            _ -> {
                throw ApiException.serviceUnavailable("the node has no cluster");
            };

    private final Cleanups cleanups = new Cleanups();
    private final ServiceSettings settings;
    private final ClusterOptions options;
    private final ClusterPki pki;
    private final String rootCa;
    private final Predicate<Pod> underWay;
    private volatile RequestHandler api = NO_CLUSTER;

    /**
     * Starts the engine, and downloads its programs if necessary.
     *
     * @throws UserException unless this process is root on Linux
     * @throws StartupException if the engine does not start, or another process has the directory
     */
    public EmbeddedNode(Path directory) throws IOException, InterruptedException {
        this(directory, EmbeddedNode::isUnderWay);
    }

    /**
     * @param underWay tests whether a Pod keeps the agent busy
     */
    EmbeddedNode(Path directory, Predicate<Pod> underWay) throws IOException, InterruptedException {
        requireRoot();
        this.underWay = underWay;
        try {
            cleanups.own(DataDirectory.open(directory));
            var networks =
                    ClusterNetworkSelector.onThisHost(
                            directory,
                            ClusterConfig.DEFAULTS.with(
                                    ClusterSetting.ENGINE, ClusterMetadata.EMBEDDED));
            var engine = networks.engine();
            options =
                    new ClusterOptions(
                            directory,
                            PORT,
                            ClusterOptions.DEFAULT_STATE_PORT,
                            1,
                            1,
                            engine,
                            networks.services(engine, null),
                            null);
            pki = new ClusterPki(directory, Clock.systemUTC());
            pki.ensure(ClusterProcess.subjects(options).withoutAdministrator());
            rootCa = FileLimit.SETTINGS.readString(pki.file("ca.crt"));
            settings = ServiceSettings.of(options, pki);
            listen();
            startEngine();
        } catch (IOException | InterruptedException | RuntimeException e) {
            cleanups.close();
            throw e;
        }
    }

    static void requireRoot() {
        if (!(Platform.current().isContainerHost() && Platform.current().isRoot())) {
            throw new UserException("--engine embedded needs Linux and root");
        }
    }

    ClusterOptions options() {
        return options;
    }

    private void listen() {
        var identity = PemFiles.identity(pki.file("apiserver.crt"), pki.file("apiserver.key"));
        var trusted = PemFiles.certificates(pki.file("ca.crt"));
        var listener =
                cleanups.own(
                        HttpListener.https(
                                new ListenAddress(ClusterOptions.LOOPBACK, PORT),
                                TlsContexts.server(() -> identity, () -> trusted)));
        SecondaryAddressListener.add(listener.connector(), options.apiEndpoint());
        listener.start(exchange -> api.handle(exchange));
    }

    private void startWatchdog() throws IOException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHDOG, "sh"));
        command.addAll(Installation.current().launcher());
        command.addAll(List.of("down", "--data-dir", options.dataDirectory().toString()));
        var watchdog =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        cleanups.add(watchdog::destroyForcibly);
    }

    private void startEngine() throws IOException, InterruptedException {
        if (!Enclosure.isEntered()) {
            startWatchdog();
        }
        var engine = EngineSelector.directory(options.dataDirectory());
        cleanups.add(() ->
                new LeftoverServiceRulesCleaner(options.dataDirectory(), List.of())
                        .remove(options.engine()));
        cleanups.add(() -> EmbeddedEngine.shutDown(engine));
        cleanups.own(ContainerEngineStarter.of(options)).await();
        if (!options.engine().mayBeRunning()) {
            throw new StartupException(
                    "the container engine does not start: " + EmbeddedEngine.waitReason(engine),
                    null);
        }
        cleanups.add(this::clear);
    }

    /** Removes the Pods and the volumes of the previous cluster. */
    private void clear() throws IOException {
        for (var node : StoppedNodeCleaner.allIn(options.dataDirectory())) {
            node.kill(options.engine(), _ -> true);
            node.removeFrom(options.engine());
            node.deleteFiles();
        }
    }

    @Override
    public InMemoryServerSettings adapt(InMemoryServerSettings server) {
        return server.advertising(options.apiEndpoint(), PORT)
                .withServiceCidr(options.services().clusterIpRanges());
    }

    @Override
    public ControllerSettings.Network network() {
        return new ControllerSettings.Network(
                List.of(options.engine().podRange()),
                List.of(options.services().loadBalancerRange()),
                options.services().dnsIp());
    }

    @Override
    public String rootCa() {
        return rootCa;
    }

    @Override
    public BackendForwarder forwarder() {
        var tls =
                PemFiles.clientContext(
                        pki.file("apiserver-kubelet-client.crt"),
                        pki.file("apiserver-kubelet-client.key"),
                        pki.file("ca.crt"));
        LongRunningTracker uncounted = _ -> () -> {};
        var none = new LocalEndpoints();
        var streams = new NodeStreamConnector(none, tls, uncounted);
        var proxies = new ProxyRequestForwarder(none, tls, TlsContexts.insecure(), uncounted);
        return (target, exchange) -> {
            switch (target) {
                case ApiResponse.NodeStream stream -> streams.connect(stream, exchange);
                case ApiResponse.Proxy proxy -> proxies.forward(proxy, exchange);
                default ->
                        throw ApiException.badRequest(
                                "extension API servers are not supported in this cluster");
            }
        };
    }

    @Override
    public Component agents(
            ComponentClients clients, Function<CertificateAuthenticator, RequestHandler> handler) {
        return new Component() {
            @Override
            public String name() {
                return "node-agent";
            }

            @Override
            public Status start(Cleanups stop) throws IOException {
                clear();
                api =
                        handler.apply(
                                new ClientCertificateVerifier(
                                        TlsContexts.trustManager(
                                                PemFiles.certificates(pki.file("ca.crt"))),
                                        Clock.systemUTC()));
                stop.add(() -> api = NO_CLUSTER);
                return startAgent(clients, stop);
            }
        };
    }

    private Component.Status startAgent(ComponentClients clients, Cleanups stop) {
        var agent = settings.agent(0, true);
        stop.own(
                JoinedNodeAgent.start(
                        new JoinedNodeSettings(options.engine(), agent, settings.environment()),
                        pki.kubeconfig("kubelet-" + options.nodeNames().getFirst() + ".conf")));
        var informers =
                stop.own(
                        clients.connect(agent.identity(), Telemetry.none().meters(), stop)
                                .newInformers());
        var nodes = informers.of(Node.class).store();
        var pods = informers.of(Pod.class).store();
        informers.start();
        BooleanSupplier ready = () -> nodes.list().stream().anyMatch(Readiness::isNodeReady);
        return new Component.Status(
                ready,
                () ->
                        !ready.getAsBoolean() || pods.list().stream().anyMatch(underWay)
                                ? List.of("node-agent")
                                : List.of());
    }

    /** Returns whether a Pod will change by itself: it starts, terminates, or does a Job's work. */
    static boolean isUnderWay(Pod pod) {
        if (pod.getSpec().getNodeName() == null || PodStatusQueries.isFinished(pod)) {
            return false;
        }
        var status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        boolean failing =
                Stream.concat(
                                status.getInitContainerStatuses().stream(),
                                status.getContainerStatuses().stream())
                        .flatMap(each -> Stream.ofNullable(each.getState().getWaiting()))
                        .anyMatch(each -> !STARTING.contains(String.valueOf(each.getReason())));
        boolean ofJob =
                pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(each -> each.getKind().equals("Job"));
        return pod.isMarkedForDeletion() || (!failing && (ofJob || !PodStatusQueries.isReady(pod)));
    }

    /** Removes the Pods and the rules of their Services, and stops the engine. */
    @Override
    public void close() {
        cleanups.close();
    }
}
