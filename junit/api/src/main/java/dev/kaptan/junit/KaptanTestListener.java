package dev.kaptan.junit;

import dev.kaptan.junit.internal.IsolatedRuntime;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Disabled;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Redirects and releases clients where JUnit calls no extension: before and after a run, for
 * explorations, and for {@link KaptanTest} classes that are skipped or cannot be instantiated.
 * Under Gradle it also prints failure reports. JUnit registers it by itself.
 */
public final class KaptanTestListener implements TestExecutionListener {

    /** A test may launch further tests. */
    private static final AtomicInteger RUNNING_PLANS = new AtomicInteger();

    /** Called by JUnit, before it loads the tests. */
    public KaptanTestListener() {
        ClientPatch.installAtLaunch();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (RUNNING_PLANS.getAndIncrement() == 0) {
            DefaultClientConfig.release(KaptanTestListener.class);
        }
    }

    /** Shutdown hooks, and threads that the tests left running, must not find the real cluster. */
    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (RUNNING_PLANS.decrementAndGet() == 0 && DefaultClientConfig.hasRedirected()) {
            DefaultClientConfig.hold(KaptanTestListener.class);
        }
    }

    /** A class with an {@link Exploration} has no extension that would redirect its clients. */
    @Override
    public void executionStarted(TestIdentifier test) {
        var started = testClass(test);
        if (started != null && IsolatedRuntime.isSupported() && explores(started)) {
            DefaultClientConfig.hold(started);
        }
    }

    private static boolean explores(@Nullable Class<?> type) {
        if (type == null || type.getClassLoader() == null) {
            return false;
        }
        try {
            return ConstantPool.of(type.getName(), type.getClassLoader())
                            .refersTo(Exploration.class)
                    || explores(type.getSuperclass());
        } catch (IOException generated) {
            return explores(type.getSuperclass());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        var skipped = testClass(test);
        if (skipped == null || !AnnotationSupport.isAnnotated(skipped, KaptanTest.class)) {
            return;
        }
        TestClassCluster.closeIfOwnedBy(skipped);
        if (!AnnotationSupport.isAnnotated(skipped, Disabled.class)) {
            System.getLogger("dev.kaptan.junit")
                    .log(
                            System.Logger.Level.WARNING,
                            skipped.getName()
                                    + " is skipped: "
                                    + reason
                                    + ". If the condition looks for a cluster, remove it:"
                                    + " @KaptanTest starts one after JUnit has evaluated it.");
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (ClusterDiagnostics.isGradle()) {
            result.getThrowable().ifPresent(failure -> GradleConsole.report(test, failure));
        }
        var finished = testClass(test);
        if (finished != null
                && (AnnotationSupport.isAnnotated(finished, KaptanTest.class)
                        || explores(finished))) {
            TestClassCluster.closeIfOwnedBy(finished);
        }
    }

    private static @Nullable Class<?> testClass(TestIdentifier test) {
        // Other engines may name classes that do not exist, and a class template runs repeatedly.
        return test.getUniqueId().matches(".*/\\[(nested-)?class(-template)?:[^\\]]*]")
                        && test.getSource().orElse(null) instanceof ClassSource source
                ? source.getJavaClass()
                : null;
    }
}
