package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The cluster of a test class: whoever asks first, JUnit or Spring, starts it. */
final class TestClassCluster {
    private static final Map<Class<?>, TestClassCluster> ALL = new ConcurrentHashMap<>();

    private final Class<?> testClass;
    private @Nullable Kaptan cluster;

    private TestClassCluster(Class<?> testClass) {
        this.testClass = testClass;
    }

    /** Does not start it yet. */
    static TestClassCluster of(Class<?> testClass) {
        return ALL.computeIfAbsent(testClass, TestClassCluster::new);
    }

    /** The one that the tests of a class run on; null if they ask for none. */
    static @Nullable TestClassCluster behind(Class<?> testClass) {
        boolean inner = !Modifier.isStatic(testClass.getModifiers());
        var outer = inner ? testClass.getEnclosingClass() : null;
        var shared = outer == null ? null : behind(outer);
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
                                    .map(asked -> new KaptanOptions(asked.nodes(), asked.rbac()))
                                    .orElse(KaptanOptions.STANDARD));
            cluster = running;
        }
        return running;
    }

    /** The class may run again, on another cluster. */
    synchronized void end() {
        ALL.remove(testClass, this);
        if (cluster != null) {
            cluster.close();
        }
    }
}
