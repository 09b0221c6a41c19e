package dev.kaptan.cluster.memory;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.server.HandlerChain;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.engine.server.inprocess.InProcessAdapter;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ServiceSetup;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.cluster.snapshot.ExportedObjects;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The backend of tests and embedded clusters: a store in the heap, an API server without Spring,
 * and simulated nodes. Its components call the API server as the administrator. Thread-safe.
 */
public final class InMemoryBackend implements Backend {

    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(5);

    /** How long a request waits for an API server that is starting. */
    private static final Duration START_TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(1));

    /** The node monitor grace period: unlimited, because simulated nodes send no heartbeats. */
    private static final Duration NEVER = Duration.ofDays(100_000);

    private static final int MAX_CONCURRENT_WRITES = 16;
    private static final int TERMINATED_POD_THRESHOLD = 12_500;

    private final AdvanceableClock clock;
    private volatile InMemoryServerSettings settings;
    private volatile boolean loaded;
    private final Instrumentation instrumentation;
    private final InMemoryKeyValueStore memory;
    private final InProcessAdapter transport = new InProcessAdapter();
    private final BackendForwarder forwarder;
    private volatile CompletableFuture<InMemoryApiServer> server = new CompletableFuture<>();
    private volatile @Nullable SimulatedNodesComponent nodes;
    private int httpsPort;
    private @Nullable HttpsEndpoint endpoint;
    private boolean closed;

    /**
     * @param clock the time of the API server and all components; it is closed with the backend
     * @param settings returns the API server's settings, given that clock
     */
    public InMemoryBackend(
            AdvanceableClock clock,
            Function<Clock, InMemoryServerSettings> settings,
            Instrumentation instrumentation) {
        this.clock = clock;
        this.settings = settings.apply(clock);
        this.instrumentation = instrumentation;
        memory = new InMemoryKeyValueStore(clock);
        forwarder =
                instrumentation.forwarder(
                        new SimulatedKubeletApi(this::nodes, instrumentation.script(), clock));
        BootstrapObjectCache.copyTo(memory);
        compactLater();
    }

    /** Has the API server listen on a port from its start, rather than on any once it is asked. */
    public synchronized void listenOn(int port) {
        httpsPort = port;
    }

    /** Adds the objects of an export and adopts its Service ranges. Call this before the start. */
    public void load(ExportedObjects exported) {
        loaded = true;
        var range = exported.manifest().serviceCidr();
        if (range != null) {
            settings = settings.withServiceCidr(exported.manifest().family().serviceRanges(range));
        }
        exported.values()
                .forEach((key, value) -> {
                    var builtIn = memory.get(key);
                    memory.put(key, value, builtIn == null ? 0 : builtIn.modRevision());
                });
    }

    /** Discards old revisions, as kube-apiserver does. */
    private void compactLater() {
        long revision = memory.currentRevision();
        clock.after(
                COMPACTION_INTERVAL,
                () -> {
                    memory.compact(revision);
                    compactLater();
                });
    }

    @Override
    public List<Component> apiServer(Plugins plugins) {
        return List.of(
                new Component() {
                    @Override
                    public String name() {
                        return API_SERVER;
                    }

                    @Override
                    public Status start(Cleanups stop) {
                        if (server.isDone()) {
                            server = new CompletableFuture<>();
                        }
                        try {
                            var started = startServer(plugins, stop);
                            server.complete(started);
                            return Status.READY;
                        } catch (RuntimeException | Error e) {
                            server.completeExceptionally(e);
                            throw e;
                        }
                    }
                });
    }

    private InMemoryApiServer startServer(Plugins plugins, Cleanups stop) {
        CarrierStarvationGuard.start();
        var webhooks = instrumentation.webhooks(stop.own(new WebhookClient()));
        var started =
                stop.own(
                        new InMemoryApiServer(
                                settings.with(plugins), instrumentation.store(memory), webhooks));
        // A plugin or an export may add roles, which other clusters must not get.
        if (plugins.all().isEmpty() && !loaded) {
            BootstrapObjectCache.fillFrom(memory);
        }
        synchronized (this) {
            if (httpsPort != 0) {
                endpoint();
            }
        }
        stop.add(transport);
        stop.add(() ->
                server = CompletableFuture.failedFuture(new IllegalStateException("stopped")));
        return started;
    }

    /**
     * Returns the API server, and waits for it if it is starting.
     *
     * @throws ApiException if it does not run
     */
    public InMemoryApiServer server() {
        try {
            return server.get(START_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw ApiException.serviceUnavailable("the API server is not running");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.serviceUnavailable("interrupted while the API server was starting");
        }
    }

    /** Returns the handler for a trusted client, which is this user unless it sends a token. */
    public RequestHandler handler(User user, RequestDecorator decorator) {
        return handler(api -> api.as(user), decorator);
    }

    /**
     * Returns the handler for clients that present a certificate or a token.
     *
     * @param anonymous whether requests without credentials proceed as {@code system:anonymous}
     */
    public RequestHandler handler(CertificateAuthenticator certificates, boolean anonymous) {
        return handler(api -> api.authenticating(certificates, anonymous), RequestDecorator.NONE);
    }

    private RequestHandler handler(
            Function<InMemoryApiServer, HandlerChain.Entry> entry, RequestDecorator decorator) {
        RequestDecorator simulating =
                (request, next) ->
                        decorator.serve(
                                request,
                                () -> SimulatedKubeletApi.respondTo(next.get(), request.method()));
        var current = new AtomicReference<@Nullable ServerEntry>();
        return exchange -> {
            InMemoryApiServer api;
            try {
                api = server();
            } catch (ApiException stopped) {
                StatusWriter.write(stopped, exchange);
                return;
            }
            var known = current.get();
            if (known == null || known.server() != api) {
                known =
                        new ServerEntry(
                                api,
                                entry.apply(api).decoratedBy(simulating).forwardingTo(forwarder));
                current.set(known);
            }
            known.entry().handle(exchange);
        };
    }

    /** A client's entry to the chain, which is replaced when the API server restarts. */
    private record ServerEntry(InMemoryApiServer server, RequestHandler entry) {}

    /** Opens an in-process client. It needs no closing once the cluster is closed. */
    public KubernetesClient openClient(String userAgent, RequestHandler handler) {
        return KubernetesClientFactory.over(transport.serverOf(handler), userAgent);
    }

    @Override
    public KubernetesClient openClient(ComponentIdentity component, MeterRegistry meters) {
        var name = component.name();
        return openClient(
                name, handler(InMemoryApiServer.ADMINISTRATOR, instrumentation.decorator(name)));
    }

    @Override
    public KubernetesClient openAdminClient() {
        var client =
                openClient(
                        "kaptan", handler(InMemoryApiServer.ADMINISTRATOR, RequestDecorator.NONE));
        client.getConfiguration().setNamespace("default");
        return client;
    }

    @Override
    public String kubeconfig() {
        return endpoint().kubeconfig();
    }

    private synchronized HttpsEndpoint endpoint() {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
        if (endpoint == null) {
            endpoint = new HttpsEndpoint(httpsPort, certificates -> handler(certificates, true));
        }
        return endpoint;
    }

    @Override
    public Component simulatedNodes(ComponentClients clients, int count, boolean runPods) {
        var component =
                new SimulatedNodesComponent(
                        clients, clock, count, family(), runPods ? instrumentation.script() : null);
        nodes = component;
        return component;
    }

    /** Nodes and Pods have the families of Services. */
    private ClusterIpFamily family() {
        return ClusterIpFamily.of(IpPrefix.parseOnePerFamily(settings.serviceCidr()));
    }

    /**
     * @throws ApiException if the simulated nodes have not started
     */
    public SimulatedNodes nodes() {
        var component = nodes;
        var running = component == null ? null : component.nodes();
        if (running == null) {
            throw SimulatedKubeletApi.unsupported("no nodes are running");
        }
        return running;
    }

    @Override
    public ServiceSetup<ControllerSettings> controllerManager() {
        var controllers =
                new ControllerSettings(
                        new ControllerSettings.Network(
                                IpPrefix.parseOnePerFamily(
                                        family().join(
                                                        SimulatedNodes.POD_RANGE,
                                                        SimulatedNodes.IPV6_POD_RANGE)),
                                IpPrefix.parseOnePerFamily(
                                        family().serviceRanges(Ipv4Cidr.parse("192.0.2.0/24"))),
                                null),
                        null,
                        null,
                        MAX_CONCURRENT_WRITES,
                        new ControllerSettings.NodeLifecycle(NEVER, EvictionRates.DEFAULT),
                        TERMINATED_POD_THRESHOLD,
                        settings.apis().servesPods(),
                        Set.of(),
                        Plugins.NONE);
        return new ServiceSetup<>(controllers, null, Telemetry.none());
    }

    /** Shortens the scheduler's backoff, which a test would have to sit out in real time. */
    @Override
    public ServiceSetup<SchedulerSettings> scheduler(Plugins plugins) {
        var standard = SchedulerSettings.STANDARD;
        var config =
                new SchedulerConfig(
                        Duration.ofMillis(10),
                        Duration.ofMillis(100),
                        standard.config().profiles(),
                        List.of());
        return new ServiceSetup<>(
                new SchedulerSettings(config, standard.parallelBindings(), Plugins.NONE)
                        .with(plugins),
                null,
                Telemetry.none());
    }

    @Override
    public AdvanceableClock clock() {
        return clock;
    }

    @Override
    public ControllerFactory workQueues(ComponentIdentity component, MeterRegistry meters) {
        return new ControllerFactory(meters, clock, clock);
    }

    /** Returns the store, without its instrumentation. */
    public KeyValueStore store() {
        return memory;
    }

    /** Returns a number that grows with every write and every in-process request. */
    public long activity() {
        return memory.currentRevision() + transport.requests();
    }

    /** Returns whether every write has reached the watch caches. */
    public boolean isStoreIdle() {
        return memory.isIdle();
    }

    /** Returns whether every in-process watcher has read all of its events. */
    public boolean areWatchesIdle() {
        return transport.isIdle();
    }

    /** Discards all data. */
    @Override
    public void close() {
        server.completeExceptionally(new IllegalStateException("the cluster is closed"));
        synchronized (this) {
            closed = true;
            if (endpoint != null) {
                endpoint.close();
            }
        }
        memory.close();
        clock.close();
    }
}
