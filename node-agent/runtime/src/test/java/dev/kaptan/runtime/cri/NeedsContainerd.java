package dev.kaptan.runtime.cri;

import org.junit.jupiter.api.condition.EnabledIf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips a test where {@link TestContainerd} cannot run. It is a condition because a failed
 * class-level assumption does not appear in the reports.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "dev.kaptan.runtime.cri.TestContainerd#canRun",
        disabledReason =
                "needs root on Linux and Docker's image busybox:1.36; tools/install-test-tools"
                        + " installs it")
@interface NeedsContainerd {}
