package dev.kaptan.runtime.embedded;

import org.junit.jupiter.api.condition.EnabledIf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Skips a test if this process lacks the privileges to run containers. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "dev.kaptan.runtime.embedded.TestEngine#canRun",
        disabledReason = "needs root on Linux")
public @interface NeedsRoot {}
