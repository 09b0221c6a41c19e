package dev.kaptan.robustness.contract;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.PostgresContainer;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Runs the contract on instances with their own schema, in a database shared by the tests of this
 * JVM.
 */
@ExtendWith(PostgresContract.DatabaseAvailableCondition.class)
abstract class PostgresContract extends StoreFixtureContract {

    /** Reports every test as skipped if no database can be started. */
    static final class DatabaseAvailableCondition implements ExecutionCondition {

        /** Evaluated once, because JUnit checks the condition before every test. */
        private static final ConditionEvaluationResult RESULT = evaluate();

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return RESULT;
        }

        private static ConditionEvaluationResult evaluate() {
            try {
                var problem = PostgresContainer.unavailableReason();
                return problem == null
                        ? ConditionEvaluationResult.enabled("PostgreSQL can be started")
                        : ConditionEvaluationResult.disabled(problem);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static @Nullable PostgresContainer postgresContainer;

    private final int instances;

    PostgresContract(int instances) {
        this.instances = instances;
    }

    @Override
    StoreFixture start(Path directory) throws Exception {
        var engine = EngineUnderTest.KaptanEngine.onDatabase(System.getProperty("java.class.path"));
        var ports = PortAllocator.anyFree();
        return new StoreFixture(
                new ProcessCluster(engine, instances, directory, ports, false, database()),
                // Instances join and leave on their own, and the database determines the leader.
                false);
    }

    private static synchronized PostgresContainer database()
            throws IOException, InterruptedException {
        if (postgresContainer == null) {
            var started = PostgresContainer.start(PortAllocator.anyFree());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> closeDatabase(started)));
            postgresContainer = started;
        }
        return postgresContainer;
    }

    private static void closeDatabase(PostgresContainer postgresContainer) {
        try {
            postgresContainer.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
