package dev.kaptan.runtime;

import org.junit.jupiter.api.condition.EnabledIf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Skips a test where the {@link NewestEngines} cannot run. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "dev.kaptan.runtime.NewestEngines#canRun",
        disabledReason = "needs root on Linux and the engines from tools/install-test-tools")
public @interface NeedsNewestEngines {}
