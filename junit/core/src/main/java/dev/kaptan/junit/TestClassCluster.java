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

    private TestClassCluster(Class<?> testClass) {
        this.testClass = testClass;
    }

    /** Returns the cluster holder for a test class, without starting the cluster. */
    static TestClassCluster of(Class<?> testClass) {
        return ALL.computeIfAbsent(testClass, TestClassCluster::new);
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
                ? of(testClass)
                : shared;
    }

    synchronized Kaptan cluster() {
        var running = cluster;
        if (running == null) {
            running =
                    Kaptan.start(
                            AnnotationSupport.findAnnotation(testClass, KaptanTest.class)
                                    .map(requested ->
                                            new KaptanOptions(requested.nodes(), requested.rbac()))
                                    .orElse(KaptanOptions.STANDARD));
            cluster = running;
        }
        return running;
    }

    /** Closes the cluster. If the test class runs again, it gets a new cluster. */
    synchronized void close() {
        ALL.remove(testClass, this);
        if (cluster != null) {
            cluster.close();
        }
    }
}
