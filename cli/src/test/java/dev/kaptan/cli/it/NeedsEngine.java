package dev.kaptan.cli.it;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips a test, with a reason, if the container engine, an image or kubectl is missing. CI fails on
 * any skipped test ({@code tools/test-report}).
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsEngine.EngineAvailableCondition.class)
public @interface NeedsEngine {

    /** Checks availability by running the tools. */
    final class EngineAvailableCondition implements ExecutionCondition {

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            var missing = ExternalTools.missing();
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("everything needed is here");
            }
            return ConditionEvaluationResult.disabled(
                    "needs " + missing + "; tools/install-test-tools installs it");
        }
    }
}
