package dev.kaptan.junit;

import dev.kaptan.api.engine.endpoints.loopback.LoopbackServer;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.junit.manifest.ManifestFile;
import dev.kaptan.junit.report.ClusterReport;
import dev.kaptan.junit.server.NodeDirectoryRequestStub;
import dev.kaptan.junit.server.StoredObjectReader;
import dev.kaptan.junit.time.AdvanceableClock;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Version;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A Kubernetes cluster in this JVM, with Kaptan's API server, controllers and scheduler, and
 * simulated nodes. Use {@link KaptanTest} to let JUnit manage its lifecycle, or start it directly:
 *
 * <pre>{@code
 * try (var cluster = Kaptan.start()) {
 *     cluster.apply("web.yaml", "default");
 *     var web = cluster.client().apps().deployments().withName("web");
 *     web.waitUntilReady(1, TimeUnit.MINUTES);
 * }
 * }</pre>
 *
 * <p>The API server listens for plain HTTP on a free loopback port and does not authenticate
 * clients, like {@code kubectl proxy}. Pods have no containers, so logs, exec, attach and
 * port-forward return 501. Clusters are independent and can run in parallel. This class is
 * thread-safe.
 */
public final class Kaptan implements AutoCloseable {
    /**
     * The minimum Java version. This package must still load on Java 17 to report a clear error, so
     * it must not upcast classes from other packages: the bytecode verifier would load them.
     */
    private static final int MIN_JAVA_VERSION = 21;

    private static final Duration IDLE_INTERVAL = Duration.ofMillis(100);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

    private final AdvanceableClock clock = new AdvanceableClock();

    /**
     * The serializer that this cluster's clients share, to reuse its cached object readers. It is
     * not static, because tests may map one kind to different classes.
     */
    private final KubernetesSerialization serialization = new KubernetesSerialization();

    private final LoopbackServer server;
    private final InProcessClusterComponents components;
    private final KubernetesClient client;
    private final List<KubernetesClient> clients = new CopyOnWriteArrayList<>();
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private Kaptan(KaptanOptions options) {
        CarrierStarvationGuard.start();
        var http = LoopbackServer.bind();
        // Create the client in the background, because a JVM's first client is slow to create. Use
        // a new thread, which inherits the context class loader that fabric8 needs.
        var connection =
                CompletableFuture.supplyAsync(
                        () -> InProcessClusterComponents.connect(LoopbackServer.url(http)),
                        task -> new Thread(task, "kaptan-connection").start());
        server =
                new LoopbackServer(
                        http, clock.time(), options.rbac(), NodeDirectoryRequestStub.HANDLER);
        components = new InProcessClusterComponents(connection.join(), options.nodes(), clock);
        client = client("default");
    }

    /**
     * Starts a cluster with {@link KaptanOptions#STANDARD}: one node and RBAC enabled.
     *
     * @return the running cluster, which the caller must close
     * @throws IllegalStateException if the JVM is older than Java 21 or the fabric8 client on the
     *     class path is older than version 8
     */
    public static Kaptan start() {
        return start(KaptanOptions.STANDARD);
    }

    /**
     * Starts a cluster and returns when its API server accepts requests.
     *
     * @param options the node count and authorization mode
     * @return the running cluster, which the caller must close
     * @throws IllegalStateException if the JVM is older than Java 21 or the fabric8 client on the
     *     class path is older than version 8
     */
    public static Kaptan start(KaptanOptions options) {
        int java = Runtime.version().feature();
        if (java < MIN_JAVA_VERSION) {
            throw new IllegalStateException(
                    "kaptan-junit needs Java %d or newer; these tests run on Java %d"
                            .formatted(MIN_JAVA_VERSION, java));
        }
        requireClient(Version.clientVersion());
        return new Kaptan(options);
    }

    static void requireClient(String version) {
        if (!version.matches("(8|9|[1-9]\\d+)\\..*")) {
            throw new IllegalStateException(
                    "kaptan-junit needs version 8 or newer of io.fabric8:kubernetes-client, and the"
                            + " class path of these tests has "
                            + version
                            + ": import io.fabric8:kubernetes-client-bom 8.0.0 before other BOMs");
        }
    }

    /**
     * Returns the cluster of a test class, starting it if necessary. Intended for extensions that
     * need the cluster before the tests run.
     *
     * @param testClass the test class
     * @return the cluster, or null if neither the class nor, for a {@code @Nested} class, an
     *     enclosing class is annotated with {@link KaptanTest}
     * @throws IllegalStateException if the cluster cannot start, as for {@link
     *     #start(KaptanOptions)}
     */
    public static @Nullable Kaptan forTestClass(Class<?> testClass) {
        var running = TestClassCluster.forTestClass(testClass);
        return running == null ? null : running.cluster();
    }

    /**
     * Registers an action to run before the cluster closes, such as stopping an application that
     * uses it. Actions run in registration order.
     *
     * @param action the action to run
     */
    public void beforeClose(Runnable action) {
        beforeClose.add(action);
    }

    /**
     * Returns the shared administrator client for the namespace {@code default}.
     *
     * @return the client, which is closed with the cluster
     */
    public KubernetesClient client() {
        return client;
    }

    /**
     * Creates an administrator client for the given namespace.
     *
     * @param namespace the default namespace for requests that specify none
     * @return a new client, which is closed with the cluster at the latest
     */
    public KubernetesClient client(String namespace) {
        return open(config(namespace).build());
    }

    /**
     * Creates a client that impersonates a service account and has only its permissions. Use it to
     * check that an operator's RBAC roles are sufficient.
     *
     * @param namespace the service account's namespace, which is also the client's default
     *     namespace
     * @param serviceAccount the service account's name
     * @return a new client, which is closed with the cluster at the latest
     */
    public KubernetesClient clientOf(String namespace, String serviceAccount) {
        return open(
                config(namespace)
                        .withImpersonateUsername(
                                "system:serviceaccount:" + namespace + ":" + serviceAccount)
                        .build());
    }

    private ConfigBuilder config(String namespace) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(url())
                .withNamespace(namespace)
                .withOnlyHttpWatches(true);
    }

    private KubernetesClient open(Config config) {
        clients.removeIf(each -> each.getHttpClient().isClosed());
        var opened =
                new KubernetesClientBuilder()
                        .withConfig(config)
                        .withKubernetesSerialization(serialization)
                        .build();
        clients.add(opened);
        return opened;
    }

    /**
     * Returns the URL of the API server.
     *
     * @return a URL such as {@code http://127.0.0.1:40123}
     */
    public String url() {
        return server.url();
    }

    /**
     * Returns an administrator kubeconfig for {@code kubectl} and other clients.
     *
     * @return the kubeconfig as YAML text
     */
    public String kubeconfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: kaptan
        clusters: [{name: kaptan, cluster: {server: "%s"}}]
        users: [{name: kaptan, user: {}}]
        contexts: [{name: kaptan, context: {cluster: kaptan, user: kaptan}}]
        """
                .formatted(url());
    }

    /**
     * Creates or replaces the objects in a manifest on the class path, and waits until any CRDs
     * among them are served.
     *
     * @param resource the path from the class path root, such as {@code crds/greeting.yaml}
     * @param namespace the namespace for objects that specify none
     * @throws ManifestException if the file is missing or malformed, or the API server rejects an
     *     object; the message names the file and line
     */
    public void apply(String resource, String namespace) {
        ManifestFile.read(resource).apply(client, namespace);
    }

    /**
     * Creates a namespace with its {@code default} ServiceAccount, so that Pods can be created in
     * it immediately.
     *
     * @param name the namespace's name
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the name is invalid or the
     *     namespace already exists
     */
    public void createNamespace(String name) {
        client.resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build())
                .create();
        client.resource(
                        new ServiceAccountBuilder()
                                .withNewMetadata()
                                .withNamespace(name)
                                .withName("default")
                                .endMetadata()
                                .build())
                .forceConflicts()
                .serverSideApply();
    }

    /**
     * Returns the cluster's clock.
     *
     * @return a UTC clock that shows the system time plus everything added by {@link #advance}
     */
    public Clock clock() {
        return clock.time();
    }

    /**
     * Advances the cluster's clock. CronJobs, deadlines, timeouts and backoffs that become due fire
     * immediately.
     *
     * <p>It first waits, for at most two seconds, until the cluster has been idle for 100 ms,
     * because a controller starts a timer only when it observes a change.
     *
     * @param by the amount of time to add
     * @throws IllegalArgumentException if the duration is negative
     */
    public void advance(Duration by) {
        awaitIdle();
        clock.advance(by);
    }

    private void awaitIdle() {
        long end = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        long before = -1;
        long now = activity();
        try {
            while (before != now && System.nanoTime() < end) {
                Thread.sleep(IDLE_INTERVAL.toMillis());
                before = now;
                now = activity();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private long activity() {
        return server.requests() + clock.scheduledTimerCount();
    }

    /**
     * Makes the next request with the given method fail, for example to test an operator's retries.
     * Requests from the cluster's own components are not affected. Each call fails one more
     * request. The fabric8 client retries 429 and 5xx by itself.
     *
     * @param method the HTTP method, such as {@code PUT} or {@code PATCH}
     * @param code the HTTP status to return, such as 409 or 503
     */
    public void failNext(String method, int code) {
        server.failNext(method, "", code);
    }

    /**
     * Simulates a network partition of a node. Its Pods are evicted after five minutes, which
     * {@link #advance} can skip.
     *
     * @param name the node's name, such as {@code node-1}
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public void loseNode(String name) {
        components.nodes().lose(name);
    }

    /**
     * Reconnects a node after {@link #loseNode}.
     *
     * @param name the node's name, such as {@code node-1}
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public void recoverNode(String name) {
        components.nodes().recover(name);
    }

    /**
     * Describes a namespace for troubleshooting. Like {@link #advance}, it first waits for the
     * cluster to be idle, so that in-flight Events are included.
     *
     * @param namespace the namespace to describe
     * @return text that lists the objects, their unhealthy conditions and the Events
     */
    public String report(String namespace) {
        awaitIdle();
        return ClusterReport.of(new StoredObjectReader(server.store()).of(namespace));
    }

    /**
     * Stops the cluster. Runs the {@link #beforeClose(Runnable)} actions, then closes all clients
     * that the cluster created and their watches. Further calls have no effect.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        beforeClose.forEach(Runnable::run);
        clients.forEach(KubernetesClient::close);
        components.close();
        server.close();
        clock.close();
    }
}
