package dev.kaptan.state.postgres;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips a test, stating the reason, if there is no container engine or PostgreSQL image. CI fails
 * on any skipped test ({@code tools/test-report}).
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(NeedsPostgres.PostgresAvailableCondition.class)
public @interface NeedsPostgres {

    /** Starts the server that most tests share. */
    final class PostgresAvailableCondition implements ExecutionCondition {

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            var problem = PostgresServer.unavailableReason();
            if (problem == null) {
                return ConditionEvaluationResult.enabled("PostgreSQL runs");
            }
            return ConditionEvaluationResult.disabled(problem);
        }
    }
}
