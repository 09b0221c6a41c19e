package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The lazily started cluster of a test class, shared by JUnit and Spring, or of one of its methods.
 */
final class TestClassCluster {

    private static final Map<Class<?>, TestClassCluster> ALL = new ConcurrentHashMap<>();

    private final Class<?> testClass;
    private final KaptanTest requested;
    private final boolean ofMethod;
    private @Nullable Kaptan cluster;
    private @Nullable RuntimeException manifestFailure;

    private TestClassCluster(Class<?> testClass, boolean ofMethod) {
        this.testClass = testClass;
        this.requested =
                AnnotationSupport.findAnnotation(testClass, KaptanTest.class).orElseThrow();
        this.ofMethod = ofMethod;
    }

    /**
     * Returns the cluster holder that a class's tests use, or null if neither the class nor an
     * enclosing class is annotated with {@link KaptanTest}.
     */
    static @Nullable TestClassCluster forTestClass(Class<?> testClass) {
        boolean inner = !Modifier.isStatic(testClass.getModifiers());
        var outer = inner ? testClass.getEnclosingClass() : null;
        var shared = outer == null ? null : forTestClass(outer);
        return shared == null && AnnotationSupport.isAnnotated(testClass, KaptanTest.class)
                ? ALL.computeIfAbsent(testClass, type -> new TestClassCluster(type, false))
                : shared;
    }

    /** Rejects a nested class that asks for a different cluster than the one it shares. */
    void requireSameOptions(Class<?> nested) {
        if (!AnnotationSupport.findAnnotation(nested, KaptanTest.class)
                .orElse(requested)
                .equals(requested)) {
            throw new IllegalStateException(
                    "%s shares the cluster of %s, and cannot have other options"
                            .formatted(nested.getName(), testClass.getName()));
        }
    }

    boolean isOwnedBy(Class<?> other) {
        return testClass == other;
    }

    boolean isPerMethod() {
        return requested.perMethod();
    }

    /** Returns a holder with the same options and manifests for one method. */
    TestClassCluster forMethod() {
        return new TestClassCluster(testClass, true);
    }

    /** Returns the cluster. The first call starts it and applies the class's manifests. */
    synchronized Kaptan cluster() {
        if (isPerMethod() && !ofMethod) {
            throw new IllegalStateException(
                    testClass.getName()
                            + " has a cluster per method, which only @BeforeEach, test and"
                            + " @AfterEach methods can use");
        }
        var running = cluster;
        if (running == null) {
            running =
                    Kaptan.startAttached(
                            baseOptions()
                                    .withNodes(requested.nodes())
                                    .withRbac(requested.rbac())
                                    .withContainers(requested.containers())
                                    .withKubernetesVersion(requested.kubernetesVersion())
                                    .withIpFamily(requested.ipFamily())
                                    .withClock(clock())
                                    .withPluginObjects(plugins())
                                    .disable(requested.disable()));
            cluster = running;
            try {
                running.applyManifestsOf(testClass, "default");
            } catch (RuntimeException e) {
                manifestFailure = e;
            }
        }
        if (manifestFailure != null) {
            throw manifestFailure;
        }
        return running;
    }

    private Clock clock() {
        var system = Clock.systemUTC();
        try {
            return requested.clock().isEmpty()
                    ? system
                    : Clock.offset(
                            system,
                            Duration.between(system.instant(), Instant.parse(requested.clock())));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "clock must be a time such as 2030-01-01T00:00:00Z, not " + requested.clock(),
                    e);
        }
    }

    private List<Object> plugins() {
        var plugins = new ArrayList<Object>();
        for (Class<?> type : requested.plugins()) {
            plugins.add(ReflectionSupport.newInstance(type));
        }
        return plugins;
    }

    private KaptanOptions baseOptions() {
        if (requested.from().isEmpty()) {
            return KaptanOptions.DEFAULT;
        }
        var resource = testClass.getResource("/" + requested.from());
        return KaptanOptions.DEFAULT.from(
                resource != null && resource.getProtocol().equals("file")
                        ? Path.of(URI.create(resource.toString()))
                        : Path.of(requested.from()));
    }

    /** Closes the cluster that a class has started, if any, and restores the default clients. */
    static void closeIfOwnedBy(Class<?> testClass) {
        var holder = ALL.get(testClass);
        try {
            if (holder != null) {
                holder.close();
            }
        } finally {
            DefaultClientConfig.release(testClass);
        }
    }

    /** Closes the cluster. If the test class runs again, it gets a new cluster. */
    synchronized void close() {
        ALL.remove(testClass, this);
        if (cluster != null) {
            cluster.close();
        }
    }
}
