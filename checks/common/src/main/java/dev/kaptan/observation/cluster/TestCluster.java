package dev.kaptan.observation.cluster;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.memory.AdvanceableClock;
import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.cluster.memory.Instrumentation;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.timeline.RecordingStore;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.service.CpuQuota;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The preset of {@code @KaptanTest} and {@code kaptan explore}: a cluster in memory with a
 * timeline, faults and scripted containers. Its controllers, scheduler and nodes start when a
 * request first needs them. Thread-safe.
 */
public final class TestCluster implements AutoCloseable {

    private static final Duration START_TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(30));
    private static final Duration FAST_FORWARD_STEP = Duration.ofMillis(100);

    private static final String JSON = "application/json";

    private final AdvanceableClock clock;
    private final Timeline timeline;
    private final WebhookRoutes webhooks = new WebhookRoutes();
    private volatile PodScript script;
    private final RecordingStore store;
    private final ClusterGateway gateway;

    private final InMemoryBackend backend;
    private final KaptanCluster cluster;
    private final CrdCache crds;
    private final @Nullable RealNodes realNodes;
    private volatile boolean startsOnDemand;

    /** Completes when the components have done their initial work; null until they are needed. */
    private volatile @Nullable CompletableFuture<Void> components;

    private volatile boolean namespaceTerminating;

    /**
     * Starts the API server and waits until it is ready.
     *
     * @param settings returns the server's settings, given the cluster's clock
     * @param builder has the nodes and the selection of components
     * @throws UserException if it names a component that does not exist
     */
    public TestCluster(Function<Clock, InMemoryServerSettings> settings, ClusterBuilder builder) {
        this(settings, builder, PodScript.NONE, Clock.systemUTC());
    }

    /** Like the first constructor, for a builder without nodes. */
    public TestCluster(
            Function<Clock, InMemoryServerSettings> settings,
            ClusterBuilder builder,
            RealNodes nodes) {
        this(settings, builder, PodScript.NONE, Clock.systemUTC(), nodes);
    }

    /**
     * Like the first constructor, with a script for the containers of the simulated nodes, and the
     * clock that the cluster follows.
     */
    public TestCluster(
            Function<Clock, InMemoryServerSettings> settings,
            ClusterBuilder builder,
            PodScript script,
            Clock base) {
        this(settings, builder, script, base, null);
    }

    private TestCluster(
            Function<Clock, InMemoryServerSettings> settings,
            ClusterBuilder builder,
            PodScript script,
            Clock base,
            @Nullable RealNodes realNodes) {
        this.realNodes = realNodes;
        this.script = script;
        clock = new AdvanceableClock(base);
        timeline = new Timeline(clock);
        backend = new InMemoryBackend(clock, settings, new Recording());
        store =
                new RecordingStore(
                        backend.store(),
                        timeline,
                        object -> meet(() -> ComponentDemand.of(object.get())));
        gateway =
                new ClusterGateway(
                        backend::server,
                        store,
                        timeline,
                        request -> meet(() -> ComponentDemand.of(request)));
        try {
            cluster = builder.backend(backend).build();
        } catch (IllegalArgumentException e) {
            backend.close();
            throw e;
        }
        cluster.start(KaptanCluster.API_SERVER);
        crds = new CrdCache(store, backend.server().settings());
    }

    private final class Recording implements Instrumentation {

        @Override
        public KeyValueStore store(KeyValueStore memory) {
            return store;
        }

        @Override
        public WebhookCaller webhooks(WebhookCaller client) {
            return webhooks.over(client);
        }

        @Override
        public RequestDecorator decorator(String component) {
            return gateway.decorator(Caller.administrator(component, Caller.Role.COMPONENT));
        }

        @Override
        public @Nullable RealNodes realNodes() {
            return realNodes;
        }

        @Override
        public PodScript script() {
            return (pod, container) -> script.of(pod, container);
        }

        @Override
        public BackendForwarder forwarder(BackendForwarder simulated) {
            return (target, exchange) -> {
                try {
                    simulated.forward(target, exchange);
                } catch (ApiException rejection) {
                    var info = exchange.context().info();
                    timeline.rejected(
                            Timeline.NODES,
                            "%s of %s %s"
                                    .formatted(info.subresource(), info.resource(), info.name()),
                            rejection.code(),
                            String.valueOf(rejection.getMessage()));
                    throw rejection;
                }
            };
        }
    }

    /** Lets requests start the controllers, the scheduler and the nodes from now on. */
    public void enableComponents() {
        createDefaultServiceAccount("default");
        startsOnDemand = true;
    }

    private void meet(Supplier<ComponentDemand> demand) {
        var starting = components;
        if (!startsOnDemand || (starting != null && starting.isDone())) {
            return;
        }
        switch (demand.get()) {
            case NONE -> {}
            case EVENTUALLY -> startComponents();
            case NOW -> startComponents().join();
        }
    }

    private synchronized CompletableFuture<Void> startComponents() {
        if (components == null) {
            components =
                    CompletableFuture.runAsync(
                            () -> IdleWait.poll(cluster.start()::busy, START_TIMEOUT),
                            task ->
                                    Thread.ofPlatform()
                                            .daemon()
                                            .name("kaptan-components")
                                            .start(task));
        }
        return components;
    }

    /** Replaces the script of the containers, given the current one. */
    public synchronized void changeScript(UnaryOperator<PodScript> change) {
        script = change.apply(script);
    }

    /** Returns whether Pods run in containers. */
    public boolean hasRealNodes() {
        return realNodes != null;
    }

    /** Starts the components if necessary, and waits until they have done their initial work. */
    public void awaitComponents() {
        startComponents().join();
    }

    /** Returns whether the components have been needed so far. */
    public boolean hasComponents() {
        return components != null;
    }

    /** Returns the nodes, and starts the components if necessary. */
    public SimulatedNodes nodes() {
        awaitComponents();
        return backend.nodes();
    }

    /** Returns the handler for a trusted client. */
    public RequestHandler handler(Caller caller) {
        return backend.handler(caller.user(), gateway.decorator(caller));
    }

    /** Opens an in-process client. It needs no closing once the cluster is closed. */
    public KubernetesClient client(Caller caller) {
        return backend.openClient(caller.name(), handler(caller));
    }

    /**
     * @throws ApiException if the name is invalid or in use
     */
    public void createNamespace(String name) {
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
    public void deleteNamespace(String name) {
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

    /**
     * Installs CRDs: through the API in the JVM's first cluster, and in later ones as a copy of
     * what the first has stored, unless the result could differ.
     *
     * @param source an immutable value that is equal only for the same manifests
     * @param create creates the CRDs and returns their names; it returns none if it has also
     *     written other objects
     * @param adapt changes a copy as {@code create} does for this cluster, such as the URL of a
     *     conversion webhook. It must not read the schemas, and its result is not validated
     */
    public void installCrds(
            Object source, Supplier<List<String>> create, Consumer<ObjectNode> adapt) {
        crds.install(source, create, adapt);
    }

    public Timeline timeline() {
        return timeline;
    }

    public RecordingStore store() {
        return store;
    }

    public ClusterGateway gateway() {
        return gateway;
    }

    public WebhookRoutes webhooks() {
        return webhooks;
    }

    /** Returns the clock of the API server and all components. */
    public AdvanceableClock clock() {
        return clock;
    }

    /** Like {@link #awaitIdle}, but moves the clock forward instead of waiting for short timers. */
    public List<String> fastForwardToIdle(Duration timeout) {
        return IdleWait.poll(
                () -> {
                    var busy = busy();
                    if (busy.equals(InMemoryBackend.WAITING_FOR_TIMERS)) {
                        clock.advance(FAST_FORWARD_STEP);
                    }
                    return busy;
                },
                timeout);
    }

    /** Waits until the components are idle, and returns what is still busy at the timeout. */
    public List<String> awaitIdle(Duration timeout) {
        return IdleWait.poll(this::busy, timeout);
    }

    /** Returns what has work to do. */
    public List<String> busy() {
        if (!hasComponents()) {
            if (!backend.isStoreIdle()) {
                return List.of("watch caches");
            }
            if (!hasComponents()) {
                return List.of();
            }
        }
        startComponents().join();
        return backend.busy(cluster::busy);
    }

    /** Advances the clock, as {@link KaptanCluster#advance} does. */
    public void advance(Duration by) {
        backend.advance(by, this::busy);
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        cluster.close();
    }
}
