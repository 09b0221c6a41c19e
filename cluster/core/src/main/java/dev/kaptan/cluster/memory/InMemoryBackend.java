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
import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ControllerManagerComponent;
import dev.kaptan.cluster.component.ReplicaElection;
import dev.kaptan.cluster.component.SchedulerComponent;
import dev.kaptan.cluster.component.ServiceSetup;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.intercept.FaultInjector;
import dev.kaptan.cluster.intercept.OpenWatches;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.snapshot.ExportedObjects;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.fault.Fault;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The backend of tests and embedded clusters: a store in the heap or a persistent one, an API
 * server without Spring, and simulated nodes. Its components call the API server as the
 * administrator. Thread-safe.
 */
public final class InMemoryBackend implements Backend {

    /** What {@link #busy} returns if only short timers are left. */
    public static final List<String> WAITING_FOR_TIMERS = List.of("retry timers");

    private static final Logger LOG = LoggerFactory.getLogger(InMemoryBackend.class);
    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(5);

    /** How long a request waits for an API server that is starting. */
    private static final Duration START_TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(1));

    private final AdvanceableClock clock;
    private volatile InMemoryServerSettings settings;
    private volatile boolean loaded;
    private final Instrumentation instrumentation;
    private final InMemoryKeyValueStore memory;
    private final InProcessAdapter transport = new InProcessAdapter();
    private final BackendForwarder forwarder;
    private final @Nullable RealNodes realNodes;
    private volatile CompletableFuture<InMemoryApiServer> server = new CompletableFuture<>();
    private volatile @Nullable SimulatedNodesComponent nodes;
    private final FaultInjector faults =
            new FaultInjector(new OpenWatches(), (client, hit) -> LOG.info("{}: {}", client, hit));
    private volatile Embedding embedding = Embedding.NONE;
    private volatile @Nullable KeyPair authorityKeys;
    private volatile @Nullable ReplicaElection election;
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
        realNodes = instrumentation.realNodes();
        this.settings =
                realNodes == null ? settings.apply(clock) : realNodes.adapt(settings.apply(clock));
        this.instrumentation = instrumentation;
        memory = new InMemoryKeyValueStore(clock);
        forwarder =
                realNodes != null
                        ? realNodes.forwarder()
                        : instrumentation.forwarder(
                                new SimulatedKubeletApi(
                                        this::nodes, instrumentation.script(), clock));
        BootstrapObjectCache.copyTo(memory);
        compactLater();
    }

    /** Has the API server listen on a port from its start, rather than on any once it is asked. */
    public synchronized void listenOn(int port) {
        httpsPort = port;
    }

    /** Uses an application's store, meters and pages. Call this before the start. */
    public void embed(Embedding other) {
        embedding = other;
        if (other.store() != null && other.store().shared()) {
            var unfenced = handler(InMemoryApiServer.ADMINISTRATOR, RequestDecorator.NONE);
            election = new ReplicaElection(openClient("kaptan", unfenced), clock);
        }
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
        var meters = embedding.newMeters();
        stop.add(meters::clear);
        var served =
                embedding.meters() == null
                        ? new DeferredMeters(null)
                        : DeferredMeters.exportedTo(meters);
        var persistent = embedding.store();
        var store = persistent == null ? memory : open(persistent, meters, stop);
        var started =
                stop.own(
                        new InMemoryApiServer(
                                settings.with(plugins),
                                instrumentation.store(store),
                                persistent == null ? ValueTransformer.PLAIN : persistent.keys(),
                                webhooks,
                                served,
                                embedding.access()));
        // A plugin or an export may add roles, which other clusters must not get.
        if (plugins.all().isEmpty() && !loaded && persistent == null) {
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

    private KeyValueStore open(PersistentStore persistent, MeterRegistry meters, Cleanups stop) {
        var keys = new StoredKeys(stop.own(persistent.opener().apply(meters)), persistent.keys());
        keys.reencrypt();
        settings = settings.with(keys.serviceAccounts());
        authorityKeys = keys.named("ca");
        return keys.store();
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
                realNodes != null
                        ? decorator
                        : (request, next) ->
                                decorator.serve(
                                        request,
                                        () ->
                                                SimulatedKubeletApi.respondTo(
                                                        next.get(), request.method()));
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
        RequestDecorator decorator =
                election == null ? instrumentation.decorator(name) : election::fence;
        return openClient(name, handler(InMemoryApiServer.ADMINISTRATOR, decorator));
    }

    @Override
    public @Nullable ReplicaElection election() {
        return election;
    }

    @Override
    public KubernetesClient openAdminClient() {
        return openAdminClient("kaptan", "test");
    }

    /** Opens a client of the administrator, which faults select by a name. */
    public KubernetesClient openAdminClient(String userAgent, String name) {
        var client =
                openClient(
                        userAgent,
                        handler(
                                InMemoryApiServer.ADMINISTRATOR,
                                faults.decorator(request -> name)));
        client.getConfiguration().setNamespace("default");
        return client;
    }

    @Override
    public String kubeconfig() {
        if (embedding.store() != null) {
            server(); // reads the keys of the CA
        }
        return endpoint().kubeconfig();
    }

    private synchronized HttpsEndpoint endpoint() {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
        if (endpoint == null) {
            var decorator = faults.decorator(request -> request.user().name());
            endpoint =
                    new HttpsEndpoint(
                            httpsPort,
                            Objects.requireNonNullElseGet(
                                    authorityKeys, CertificateAuthority::signingKey),
                            certificates ->
                                    handler(
                                            api -> api.authenticating(certificates, true),
                                            decorator));
        }
        return endpoint;
    }

    @Override
    public List<Component> nodeAgents(ComponentClients clients) {
        return realNodes == null
                ? List.of()
                : List.of(
                        realNodes.agents(
                                clients,
                                certificates ->
                                        handler(
                                                api -> api.authenticating(certificates, true),
                                                instrumentation.decorator("node"))));
    }

    @Override
    public Component simulatedNodes(ComponentClients clients, List<String> names, boolean runPods) {
        var component =
                new SimulatedNodesComponent(
                        clients, clock, names, family(), runPods ? instrumentation.script() : null);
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
                InMemoryComponentSettings.controllers(
                        family(), settings.apis().servesPods(), realNodes);
        return new ServiceSetup<>(
                controllers, null, embedding.telemetry(ControllerManagerComponent.NAME));
    }

    @Override
    public ServiceSetup<SchedulerSettings> scheduler(Plugins plugins) {
        return new ServiceSetup<>(
                InMemoryComponentSettings.scheduler().with(plugins),
                null,
                embedding.telemetry(SchedulerComponent.NAME));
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

    /** Injects a fault into the requests of the administrator's clients and of HTTPS clients. */
    public InjectedFault inject(Fault fault) {
        return faults.inject(fault.spec());
    }

    /**
     * Advances the clock. It waits for the cluster before and after, because a controller starts a
     * timer only when it observes a change.
     */
    public void advance(Duration by, Supplier<List<String>> busy) {
        IdleWait.poll(busy, IdleWait.BRIEF);
        clock.advance(by);
        var running = nodes == null ? null : nodes.nodes();
        if (running != null) {
            running.resync();
        }
        IdleWait.poll(busy, IdleWait.BRIEF);
    }

    /**
     * Returns what has work to do. Work moves from the store through watches and queues to requests
     * and timers. Two scans in that order, with no request in between, cannot both miss it.
     *
     * @param components returns the components that are busy
     */
    public List<String> busy(Supplier<List<String>> components) {
        long activity = activity();
        var busy = scan(components);
        if (busy.isEmpty()) {
            busy = scan(components);
        }
        return busy.isEmpty() && activity != activity() ? List.of("requests") : busy;
    }

    private List<String> scan(Supplier<List<String>> components) {
        if (!memory.isIdle() || !transport.isIdle()) {
            return List.of("informers");
        }
        var busy = components.get();
        return busy.isEmpty() && !clock.isIdle() ? WAITING_FOR_TIMERS : busy;
    }

    /** Returns a number that grows with every write and every in-process request. */
    private long activity() {
        return memory.currentRevision() + transport.requests();
    }

    /** Returns whether every write has reached the watch caches. */
    public boolean isStoreIdle() {
        return memory.isIdle();
    }

    /** Discards the data that is only in memory. */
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
