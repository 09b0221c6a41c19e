package dev.kaptan.junit;

import dev.kaptan.api.engine.endpoints.loopback.LoopbackServer;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.junit.manifest.ManifestFile;
import dev.kaptan.junit.report.ClusterReport;
import dev.kaptan.junit.server.SimulatedNodeResponses;
import dev.kaptan.junit.server.StoredObjects;
import dev.kaptan.junit.time.ClusterClock;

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
 * A Kubernetes cluster in this JVM: API server, controllers and scheduler are Kaptan's own, the
 * nodes are simulated.
 *
 * <pre>{@code
 * try (var cluster = Kaptan.start()) {
 *     cluster.client().configMaps().inNamespace("default").resource(mine).create();
 * }
 * }</pre>
 *
 * <p>It listens on a free port of the loopback address and trusts whoever reaches it, as {@code
 * kubectl proxy} does. Each cluster is alone: several may run side by side. All methods are safe
 * for many threads.
 */
public final class Kaptan implements AutoCloseable {
    /**
     * What all other packages are compiled for. This one loads on Java 17 to say so, as long as it
     * converts none of their classes to a superclass: the verifier would load them.
     */
    private static final int JAVA = 21;

    private static final Duration QUIET = Duration.ofMillis(100);
    private static final Duration QUIET_WITHIN = Duration.ofSeconds(2);

    private final ClusterClock clock = new ClusterClock();

    /**
     * Of all clients of this cluster: readers of objects are made at their first use. Other
     * clusters have their own, since tests may have different classes for one kind.
     */
    private final KubernetesSerialization serialization = new KubernetesSerialization();

    private final LoopbackServer server;
    private final ClusterComponents components;
    private final KubernetesClient client;
    private final List<KubernetesClient> clients = new CopyOnWriteArrayList<>();
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private Kaptan(KaptanOptions options) {
        var http = LoopbackServer.bind();
        // The first client of a JVM takes as long as half the server. Its library looks for its
        // parts with the class loader of the thread, so it gets one that has the caller's.
        var connection =
                CompletableFuture.supplyAsync(
                        () -> ClusterComponents.connect(LoopbackServer.url(http)),
                        task -> new Thread(task, "kaptan-connection").start());
        server = new LoopbackServer(http, clock.time(), options.rbac(), SimulatedNodeResponses.ANSWERS);
        components = new ClusterComponents(connection.join(), options.nodes(), clock);
        client = client("default");
    }

    /** Starts a cluster of one node. */
    public static Kaptan start() {
        return start(KaptanOptions.STANDARD);
    }

    /**
     * Starts a cluster and returns when its API server answers.
     *
     * @throws IllegalStateException before Java 21, and where another library of the tests brings
     *     an older fabric8 client
     */
    public static Kaptan start(KaptanOptions options) {
        int java = Runtime.version().feature();
        if (java < JAVA) {
            throw new IllegalStateException(
                    "kaptan-junit needs Java %d or newer; these tests run on Java %d"
                            .formatted(JAVA, java));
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
     * The cluster on which the tests of a class run, for extensions that prepare something before
     * these tests. It starts if it has not yet.
     *
     * @return null where neither the class nor, for {@code @Nested} ones, the class around it has
     *     {@link KaptanTest}
     */
    public static @Nullable Kaptan behind(Class<?> testClass) {
        var running = TestClassCluster.behind(testClass);
        return running == null ? null : running.cluster();
    }

    /** Has something end before the cluster does, so that it does not miss it. */
    public void beforeClose(Runnable action) {
        beforeClose.add(action);
    }

    /** The administrator's client, which the cluster closes; its namespace is {@code default}. */
    public KubernetesClient client() {
        return client;
    }

    /**
     * A further client of the administrator.
     *
     * @param namespace that requests without one go to
     */
    public KubernetesClient client(String namespace) {
        return open(config(namespace).build());
    }

    /**
     * A client with the rights of a service account and no others: shows what an operator lacks in
     * its roles.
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

    /** The address of the API server, such as {@code http://127.0.0.1:40123}. */
    public String url() {
        return server.url();
    }

    /** A kubeconfig of the administrator, for clients that read one, {@code kubectl} too. */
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
     * Creates or replaces the objects of a manifest on the class path. Returns when definitions
     * among them are served.
     *
     * @param resource such as {@code crds/greeting.yaml}
     * @param namespace of the objects that name none
     * @throws ManifestException with file and line of what is wrong
     */
    public void apply(String resource, String namespace) {
        ManifestFile.read(resource).apply(client, namespace);
    }

    /** Creates a namespace in which Pods can be made at once. */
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

    /** The cluster's time: the system's, and what {@link #advance} added. */
    public Clock clock() {
        return clock.time();
    }

    /**
     * Moves the cluster's time ahead: CronJobs, deadlines, time-outs and back-offs that fall due
     * happen now.
     *
     * <p>Waits before until the cluster has been quiet for a tenth of a second, but no longer than
     * two: a controller counts from the moment at which it learns of something.
     */
    public void advance(Duration by) {
        awaitQuiet();
        clock.advance(by);
    }

    private void awaitQuiet() {
        long end = System.nanoTime() + QUIET_WITHIN.toNanos();
        long before = -1;
        long now = activity();
        try {
            while (before != now && System.nanoTime() < end) {
                Thread.sleep(QUIET.toMillis());
                before = now;
                now = activity();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private long activity() {
        return server.requests() + clock.timersSet();
    }

    /**
     * Fails the next request of a method that comes from outside the cluster's own components: an
     * operator must try again. Several calls fail as many requests.
     *
     * @param method of HTTP, such as {@code PUT} or {@code PATCH}
     * @param code such as 409 or 503
     */
    public void failNext(String method, int code) {
        server.failNext(method, "", code);
    }

    /** Cuts a node off, as a broken network does; after five minutes its Pods are evicted. */
    public void loseNode(String name) {
        components.nodes().lose(name);
    }

    /** Brings a lost node back. */
    public void recoverNode(String name) {
        components.nodes().recover(name);
    }

    /**
     * What a namespace holds, how it is, and what happened there: for people who look for a fault.
     * Waits as {@link #advance} does, so that events that are under way are in it.
     */
    public String report(String namespace) {
        awaitQuiet();
        return ClusterReport.of(new StoredObjects(server.store()).of(namespace));
    }

    /** Ends the cluster, with all clients that it gave away and the watches they left open. */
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
