package dev.kaptan.testcluster;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.server.HandlerChain;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.inprocess.InProcessAdapter;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;
import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.gateway.ClusterGateway;
import dev.kaptan.testcluster.gateway.WatchRelay;
import dev.kaptan.testcluster.node.ContainerRules;
import dev.kaptan.testcluster.node.SimulatedKubeletApi;
import dev.kaptan.testcluster.time.AdvanceableClock;
import dev.kaptan.testcluster.timeline.RecordingStore;
import dev.kaptan.testcluster.timeline.Timeline;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An in-memory API server, and optionally its controllers, scheduler and simulated nodes.
 * Thread-safe.
 */
public final class TestCluster implements AutoCloseable {

    private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(1);
    private static final Duration START_TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(30));
    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(5);
    private static final Duration FAST_FORWARD_STEP = Duration.ofMillis(100);
    private static final List<String> WAITING_FOR_TIMERS = List.of("retry timers");
    private static final String JSON = "application/json";

    final AdvanceableClock clock;
    final Timeline timeline;
    final RecordingStore store;
    final RoutedWebhookCaller webhooks = new RoutedWebhookCaller();
    final ContainerRules containerRules = new ContainerRules();
    final ClusterGateway gateway;

    private final InMemoryKeyValueStore memory;
    private final InMemoryApiServer server;
    private final SimulatedKubeletApi kubelets;
    private final InProcessAdapter transport = new InProcessAdapter();
    private volatile @Nullable Supplier<ClusterComponents> componentFactory;

    /** Completes when the components have done their initial work; null until they are needed. */
    private volatile @Nullable CompletableFuture<ClusterComponents> components;

    private volatile boolean namespaceTerminating;
    private boolean closed;

    /**
     * Starts the API server and waits until it is ready.
     *
     * @param settings returns the server's settings, given the cluster's clock
     */
    public TestCluster(Function<Clock, InMemoryServerSettings> settings) {
        CarrierStarvationGuard.start();
        clock = new AdvanceableClock();
        timeline = new Timeline(clock);
        memory = new InMemoryKeyValueStore(clock);
        BootstrapObjectCache.copyTo(memory);
        store = new RecordingStore(memory, timeline);
        server = new InMemoryApiServer(settings.apply(clock), store, webhooks);
        BootstrapObjectCache.fillFrom(memory);
        gateway = new ClusterGateway(server, store, timeline, this::prepareFor);

        kubelets = new SimulatedKubeletApi(this::nodes, containerRules, clock);
        compactLater();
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

    /**
     * Adds the controllers, scheduler and nodes. They start when a request first needs them.
     *
     * @param disabled the components that do not run
     */
    public void enableComponents(int nodes, Set<String> disabled) {
        createDefaultServiceAccount("default");
        componentFactory =
                () -> new ClusterComponents(this::client, nodes, disabled, containerRules, clock);
    }

    private void prepareFor(ApiRequest request) {
        var starting = components;
        if (componentFactory == null || (starting != null && starting.isDone())) {
            return;
        }
        switch (ComponentDemand.of(request)) {
            case NONE -> {}
            case EVENTUALLY -> startComponents();
            case NOW -> startComponents().join();
        }
    }

    private synchronized CompletableFuture<ClusterComponents> startComponents() {
        var factory = componentFactory;
        if (components == null) {
            if (factory == null || closed) {
                throw SimulatedKubeletApi.unsupported("no nodes are running");
            }
            components =
                    CompletableFuture.supplyAsync(
                            () -> {
                                var started = factory.get();
                                poll(
                                        () ->
                                                started.isPastListing()
                                                        ? started.busy()
                                                        : List.of("informers"),
                                        START_TIMEOUT);
                                return started;
                            },
                            task ->
                                    Thread.ofPlatform()
                                            .daemon()
                                            .name("kaptan-components")
                                            .start(task));
        }
        return components;
    }

    /** Returns whether the components have been needed so far. */
    boolean hasComponents() {
        return components != null;
    }

    private ClusterComponents components() {
        return startComponents().join();
    }

    SimulatedNodes nodes() {
        return components().nodes();
    }

    /** Returns the handler of a trusted caller's requests. */
    public RequestHandler handler(Caller caller) {
        return handler(server.as(caller.user()), caller);
    }

    /** Returns the handler for clients that present a certificate or a token. */
    public RequestHandler handler(CertificateAuthenticator certificates, boolean anonymous) {
        return handler(
                server.authenticating(certificates, anonymous),
                Caller.administrator("client", Caller.Role.SETUP));
    }

    private RequestHandler handler(HandlerChain.Entry entry, Caller caller) {
        return entry.decoratedBy(gateway.decorator(caller)).forwardingTo(kubelets);
    }

    /** Opens an in-process client. It needs no closing once the cluster is closed. */
    public KubernetesClient client(Caller caller) {
        return KubernetesClientFactory.over(transport.serverOf(handler(caller)), caller.name());
    }

    /**
     * @throws ApiException if the name is invalid or in use
     */
    void createNamespace(String name) {
        if (namespaceTerminating) {
            startComponents();
        }
        var namespace = Json.object();
        namespace.putObject("metadata").put("name", name);
        gateway.send("POST", "/api/v1/namespaces", JSON, namespace.toString());
        createDefaultServiceAccount(name);
    }

    /**
     * Starts a deletion. The namespace controller is not started for it until another namespace is
     * created.
     */
    void deleteNamespace(String name) {
        gateway.send("DELETE", "/api/v1/namespaces/" + name, JSON, "{}");
        namespaceTerminating = true;
    }

    private void createDefaultServiceAccount(String namespace) {
        try {
            gateway.send(
                    "POST",
                    "/api/v1/namespaces/" + namespace + "/serviceaccounts",
                    JSON,
                    "{\"metadata\":{\"name\":\"default\"}}");
        } catch (ApiException rejection) {
            if (rejection.code() != HttpURLConnection.HTTP_CONFLICT) { // the controller was faster
                throw rejection;
            }
        }
    }

    /** Returns the clock of the API server and all components. */
    public AdvanceableClock clock() {
        return clock;
    }

    /** Like {@link #awaitIdle}, but moves the clock forward instead of waiting for short timers. */
    public List<String> fastForwardToIdle(Duration timeout) {
        return poll(
                () -> {
                    var busy = busy();
                    if (busy.equals(WAITING_FOR_TIMERS)) {
                        clock.advance(FAST_FORWARD_STEP);
                    }
                    return busy;
                },
                timeout);
    }

    /** Waits until the components are idle, and returns what is still busy at the timeout. */
    List<String> awaitIdle(Duration timeout) {
        return poll(this::busy, timeout);
    }

    private static List<String> poll(Supplier<List<String>> work, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        var busy = work.get();
        try {
            while (!busy.isEmpty() && System.nanoTime() - end < 0) {
                Thread.sleep(IDLE_POLL_INTERVAL);
                busy = work.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return busy;
    }

    /**
     * Returns what has work to do. Work moves from the store through watches and queues to requests
     * and timers. Two scans in that order, with no request in between, cannot both miss it.
     */
    List<String> busy() {
        long activity = activity();
        var busy = scan();
        if (busy.isEmpty()) {
            busy = scan();
        }
        return busy.isEmpty() && activity != activity() ? List.of("requests") : busy;
    }

    private long activity() {
        return memory.currentRevision() + transport.requests();
    }

    private List<String> scan() {
        if (!hasComponents()) {
            return memory.isIdle() ? List.of() : List.of("watch caches");
        }
        var running = components();
        if (!running.isPastListing() || !memory.isIdle() || !transport.isIdle()) {
            return List.of("informers");
        }
        var busy = running.busy();
        return busy.isEmpty() && !clock.isIdle() ? WAITING_FOR_TIMERS : busy;
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        gateway.watches().matching(any -> true).forEach(WatchRelay::drop);
        try {
            if (hasComponents()) {
                components().close();
            }
        } finally {
            transport.close();
            server.close();
            webhooks.close();
            store.close();
            clock.close();
        }
    }
}
