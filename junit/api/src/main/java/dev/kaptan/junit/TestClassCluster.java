package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The lazily started cluster of a test class, shared by JUnit and Spring. */
final class TestClassCluster {

    private static final Map<Class<?>, TestClassCluster> ALL = new ConcurrentHashMap<>();

    private final Class<?> testClass;
    private @Nullable Kaptan cluster;
    private @Nullable ClusterRule redirection;
    private @Nullable RuntimeException manifestFailure;

    private TestClassCluster(Class<?> testClass) {
        this.testClass = testClass;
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
                ? ALL.computeIfAbsent(testClass, TestClassCluster::new)
                : shared;
    }

    /** Rejects a nested class that asks for a different cluster than the one it shares. */
    void requireSameOptions(Class<?> nested) {
        var requested = AnnotationSupport.findAnnotation(nested, KaptanTest.class);
        if (requested.isPresent()
                && !requested.equals(
                        AnnotationSupport.findAnnotation(testClass, KaptanTest.class))) {
            throw new IllegalStateException(
                    "%s shares the cluster of %s, and cannot have other options"
                            .formatted(nested.getName(), testClass.getName()));
        }
    }

    boolean isOwnedBy(Class<?> other) {
        return testClass == other;
    }

    /** Returns the cluster. The first call starts it and applies the class's manifests. */
    synchronized Kaptan cluster() {
        var running = cluster;
        if (running == null) {
            var requested =
                    AnnotationSupport.findAnnotation(testClass, KaptanTest.class).orElseThrow();
            running =
                    Kaptan.start(
                            KaptanOptions.DEFAULT
                                    .withNodes(requested.nodes())
                                    .withRbac(requested.rbac())
                                    .withContainers(requested.containers())
                                    .withKubernetesVersion(requested.kubernetesVersion())
                                    .without(requested.without()));
            cluster = running;
            redirection = DefaultClientConfig.attach(running);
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

    /** Closes the cluster. If the test class runs again, it gets a new cluster. */
    synchronized void close() {
        ALL.remove(testClass, this);
        try {
            if (cluster != null) {
                cluster.close();
            }
        } finally {
            if (redirection != null) {
                redirection.close();
                redirection = null;
            }
        }
    }
}
