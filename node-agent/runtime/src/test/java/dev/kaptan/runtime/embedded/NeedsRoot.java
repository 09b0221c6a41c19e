package dev.kaptan.runtime.embedded;

import org.junit.jupiter.api.condition.EnabledIf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Skips a test where this process may not run containers by itself. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "dev.kaptan.runtime.embedded.TestEngine#canRun",
        disabledReason = "needs root on Linux")
public @interface NeedsRoot {}
