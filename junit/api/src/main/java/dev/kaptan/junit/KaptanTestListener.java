package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Disabled;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Handles the {@link KaptanTest} classes for which JUnit calls no extension, because they are
 * skipped or cannot be instantiated. JUnit registers it by itself.
 */
public final class KaptanTestListener implements TestExecutionListener {

    /** Called by JUnit. */
    public KaptanTestListener() {}

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        var skipped = kaptanTestClass(test);
        if (skipped == null) {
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
        var finished = kaptanTestClass(test);
        if (finished != null) {
            TestClassCluster.closeIfOwnedBy(finished);
        }
    }

    private static @Nullable Class<?> kaptanTestClass(TestIdentifier test) {
        // Other engines may name classes that do not exist, and a class template runs repeatedly.
        return test.getUniqueId().matches(".*/\\[(nested-)?class(-template)?:[^\\]]*]")
                        && test.getSource().orElse(null) instanceof ClassSource source
                        && AnnotationSupport.isAnnotated(source.getJavaClass(), KaptanTest.class)
                ? source.getJavaClass()
                : null;
    }
}
