package dev.kaptan.junit;

import dev.kaptan.fault.Fault;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ContainerRule;
import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.junit.internal.SharedLibraries;

import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

import java.lang.reflect.AnnotatedElement;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster in this JVM, with Kaptan's API server, controllers and scheduler, and
 * simulated nodes. Use {@link KaptanTest} to let JUnit manage its lifecycle, or start it directly:
 *
 * <pre>{@code
 * try (var cluster = Kaptan.start()) {
 *     cluster.apply("web.yaml", "default");
 *     var web = cluster.client(KubernetesClient.class).apps().deployments().withName("web");
 *     web.waitUntilReady(1, TimeUnit.MINUTES);
 * }
 * }</pre>
 *
 * <p>The cluster runs in its own class loader, so its libraries do not conflict with the test's.
 * The API server listens for plain HTTP on a free loopback port, at a secret URL. Clusters are
 * independent and can run in parallel. This class is thread-safe.
 */
public final class Kaptan implements AutoCloseable {

    final ClusterBackend backend;

    /** Stops the cluster's container; null if the cluster runs in this JVM. */
    final @Nullable ClusterRule container;

    final ClientFactory clients = new ClientFactory();

    /**
     * The test method that runs on this thread or started it. The reference is cleared when the
     * method ends, because pooled threads keep what they inherited.
     */
    private final ThreadLocal<AtomicReference<@Nullable TestScope>> currentTest =
            new InheritableThreadLocal<>();

    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile @Nullable ClusterRule redirection;
    private volatile boolean stopped;

    private Kaptan(ClusterBackend backend, @Nullable ClusterRule container) {
        this.backend = backend;
        this.container = container;
    }

    /**
     * Starts a cluster with {@link KaptanOptions#DEFAULT}.
     *
     * @return the running cluster, which the caller must close
     * @throws IllegalStateException if the JVM is older than Java 21
     */
    public static Kaptan start() {
        return start(KaptanOptions.DEFAULT);
    }

    /**
     * Starts a cluster and returns when its API server accepts requests. Until it is closed,
     * clients that configure themselves reach it, unless a {@link KaptanTest} class is running.
     *
     * @param options the nodes and components
     * @return the running cluster, which the caller must close
     * @throws IllegalStateException if the JVM is older than Java 21, or real containers are
     *     requested without {@code kaptan-testcontainers}
     * @throws IllegalArgumentException if the options name an unknown component, or do not apply to
     *     real containers
     */
    public static Kaptan start(KaptanOptions options) {
        return start(options, DefaultClientConfig::attachPlain);
    }

    /** Starts the cluster of a test class or an exploration, which has priority for clients. */
    static Kaptan startAttached(KaptanOptions options) {
        return start(options, DefaultClientConfig::attach);
    }

    private static Kaptan start(KaptanOptions options, Function<Kaptan, ClusterRule> redirect) {
        var cluster = create(options);
        try {
            cluster.redirection = redirect.apply(cluster);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static Kaptan create(KaptanOptions options) {
        var provider = IsolatedRuntime.provider();
        var settings = options.settings();
        if (!options.hasContainers()) {
            settings.plugins().forEach(SharedLibraries::requireShared);
            return new Kaptan(provider.start(settings), null);
        }
        var container = ClusterContainer.start(settings);
        try {
            return new Kaptan(provider.connect(container.kubeconfig()), container.stop());
        } catch (RuntimeException e) {
            container.stop().close();
            throw e;
        }
    }

    /**
     * Returns the cluster of a test class, starting it if necessary. Intended for extensions that
     * need the cluster before the tests run.
     *
     * @param testClass the test class
     * @return the cluster, or null if neither the class nor, for a {@code @Nested} class, an
     *     enclosing class is annotated with {@link KaptanTest}
     */
    public static @Nullable Kaptan forTestClass(Class<?> testClass) {
        var holder = TestClassCluster.forTestClass(testClass);
        return holder == null ? null : holder.cluster();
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
     * Returns an administrator's connection for a named client.
     *
     * @param client letters, digits, dots and dashes, such as {@code operator}
     * @return the connection
     * @throws IllegalArgumentException if the name has other characters
     */
    public ClusterConnection connect(String client) {
        requireOpen();
        var test = currentTest();
        var namespace = test == null ? "default" : test.namespace();
        return new ClusterConnection(this, client, backend.url(client, null), namespace);
    }

    /**
     * Creates an administrator's client that is named {@code test}.
     *
     * @param <T> the client's type
     * @param type as for {@link ClusterConnection#client}
     * @return a new client
     */
    public <T> T client(Class<T> type) {
        return connect(ClusterConnection.TEST).client(type);
    }

    /**
     * Returns the URL of the API server. Whoever knows it is an administrator.
     *
     * @return a URL such as {@code http://127.0.0.1:40123/SECRET}
     */
    public String url() {
        return connect(ClusterConnection.TEST).url();
    }

    /**
     * Returns an administrator's kubeconfig for {@code kubectl} and other clients.
     *
     * @return YAML text
     */
    public String kubeconfig() {
        return connect(ClusterConnection.TEST).kubeconfig();
    }

    /**
     * Creates or replaces the objects in manifests, and waits until any CRDs among them are served.
     *
     * @param location a file or folder, as for {@link Manifests#value}
     * @param namespace the namespace for objects that specify none
     * @throws IllegalArgumentException if a file is missing or malformed, or the API server rejects
     *     an object; the message names the file and line
     */
    public void apply(String location, String namespace) {
        backend.apply(ManifestLocator.read(location), namespace);
    }

    void applyManifestsOf(AnnotatedElement annotated, String namespace) {
        AnnotationSupport.findAnnotation(annotated, Manifests.class)
                .ifPresent(manifests -> {
                    if (manifests.crdsOf().length > 0) {
                        backend.apply(SchemalessCrds.of(manifests.crdsOf()), namespace);
                    }
                    Stream.of(manifests.value()).forEach(location -> apply(location, namespace));
                });
    }

    /**
     * Creates a namespace with its {@code default} ServiceAccount, so that Pods can be created in
     * it immediately.
     *
     * @param name the namespace's name
     * @throws IllegalArgumentException if the name is invalid or the namespace already exists
     */
    public void createNamespace(String name) {
        backend.createNamespace(name);
    }

    /**
     * Returns the cluster's clock. Give it to an operator, so that {@link #advance} affects it too.
     *
     * @return a UTC clock that shows the time of {@link KaptanOptions#withClock} plus everything
     *     added by {@link #advance}
     */
    public Clock clock() {
        return backend.clock();
    }

    /**
     * Advances the cluster's clock. CronJobs, deadlines, timeouts and backoffs that become due fire
     * immediately. The clock jumps: a backoff that starts afterwards needs another call. It waits
     * up to two seconds for the cluster to be idle, both before and after, because a controller
     * starts a timer only when it observes a change.
     *
     * @param by the amount of time to add
     * @throws IllegalArgumentException if the duration is negative or exceeds 1,000 years
     */
    public void advance(Duration by) {
        requireOpen();
        backend.advance(by);
    }

    /**
     * Waits until the cluster's controllers, scheduler and nodes have handled every write so far.
     * That includes the controllers' retries of up to a second, but not the backoffs of Pods. It
     * does not wait for the test's operator.
     *
     * @throws IllegalStateException after 30 seconds; the message says what is still busy
     */
    public void awaitIdle() {
        requireOpen();
        backend.awaitIdle();
    }

    /**
     * Injects a fault. If several faults match a request, the oldest applies. Those for watches
     * apply once a watch is open.
     *
     * @param fault the fault and the requests that it affects
     * @return the fault in effect
     */
    public InjectedFault inject(Fault fault) {
        var injected = backend.inject(fault.spec());
        closeWithTest(injected);
        return injected;
    }

    /**
     * Scripts containers, both those that run now and those that start later. A later behavior
     * overrides an earlier one of the same kind. A container in backoff picks up a change at its
     * next attempt, which {@link #advance} can bring forward.
     *
     * @param containers the containers to script
     * @param behaviors what they do, in order
     * @return the rule in effect
     * @throws IllegalArgumentException if the label selector is invalid or there is no behavior
     */
    public ClusterRule simulate(Containers containers, ContainerBehavior... behaviors) {
        if (behaviors.length == 0) {
            throw new IllegalArgumentException("at least one behavior is required");
        }
        var all = Stream.of(behaviors).map(each -> each.behavior).toList();
        return rule(backend.simulate(new ContainerRule(containers.selector, all)));
    }

    /**
     * Sends the admission and conversion webhook calls for a Service to a server of the test. The
     * Service need not exist.
     *
     * @param namespace the Service's namespace
     * @param name the Service's name
     * @param target a scheme, host and port. With {@code https}, the certificate must match the
     *     webhook's {@code caBundle} and the Service's DNS name, as in production
     * @return the rule in effect
     * @throws IllegalArgumentException if the target is not an HTTP or HTTPS URL without a path
     */
    public ClusterRule routeService(String namespace, String name, URI target) {
        return rule(backend.routeService(namespace, name, target));
    }

    private void requireOpen() {
        if (stopped) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    private ClusterRule rule(Registration registration) {
        closeWithTest(registration);
        return registration::close;
    }

    /** Makes a test the current one of this thread until its scope is closed. */
    void enter(TestScope test) {
        var reference = new AtomicReference<@Nullable TestScope>(test);
        currentTest.set(reference);
        test.add(() -> reference.set(null));
    }

    private @Nullable TestScope currentTest() {
        var reference = currentTest.get();
        return reference == null ? null : reference.get();
    }

    void closeWithTest(AutoCloseable resource) {
        var test = currentTest();
        if (test != null) {
            test.add(resource);
        }
    }

    /**
     * Simulates a network partition of a node, at most until the test method ends. Its Pods are
     * evicted after five minutes, which {@link #advance} can skip.
     *
     * @param name the node's name, such as {@code node-1}
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public void loseNode(String name) {
        backend.loseNode(name);
        closeWithTest(() -> backend.recoverNode(name));
    }

    /**
     * Reconnects a node after {@link #loseNode}.
     *
     * @param name the node's name, such as {@code node-1}
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public void recoverNode(String name) {
        backend.recoverNode(name);
    }

    /**
     * Returns the smallest RBAC rules that allow all requests of a client so far, including the
     * denied ones.
     *
     * @param client the client's name; see {@link ClusterConnection}
     * @return YAML with a Role for each namespace, and a ClusterRole for cluster-wide requests, all
     *     named after the client
     * @throws IllegalArgumentException if the client has made no request for a resource
     */
    public String requiredRbac(String client) {
        return backend.requiredRbac(client);
    }

    /**
     * Describes a namespace for troubleshooting. It first waits up to two seconds for the cluster
     * to be idle.
     *
     * @param namespace the namespace to describe
     * @return text that lists the objects, their unhealthy conditions and the Events
     */
    public String report(String namespace) {
        return backend.report(namespace);
    }

    /**
     * Lists who wrote what, in order and across all namespaces. Events and Leases are left out, and
     * the values of Secrets are replaced by a hash.
     *
     * @return text with the changed fields of the last 20,000 writes, rejections and faults
     */
    public String timeline() {
        return backend.timelineText(0, Integer.MAX_VALUE);
    }

    /**
     * Stops the cluster. Runs the {@link #beforeClose(Runnable)} actions, then closes all clients
     * that the cluster created and their watches. Further calls have no effect.
     */
    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            try (container;
                    backend;
                    var redirected = redirection;
                    clients) {
                beforeClose.forEach(Runnable::run);
            } finally {
                stopped = true;
            }
        }
    }
}
