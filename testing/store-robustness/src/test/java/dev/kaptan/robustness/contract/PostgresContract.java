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

/** Instances on a schema of their own, in a database that the tests of this JVM share. */
@ExtendWith(PostgresContract.DatabaseAvailableCondition.class)
abstract class PostgresContract extends StoreFixtureContract {

    /** Reports every test as skipped where no database can be started. */
    static final class DatabaseAvailableCondition implements ExecutionCondition {

        /** Looked for once, for a condition is asked before every test. */
        private static final ConditionEvaluationResult RESULT = look();

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return RESULT;
        }

        private static ConditionEvaluationResult look() {
            try {
                var problem = PostgresContainer.problem();
                return problem == null
                        ? ConditionEvaluationResult.enabled("PostgreSQL can be started")
                        : ConditionEvaluationResult.disabled(problem);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static @Nullable PostgresContainer database;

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
                // Instances come and go by themselves, and the database decides who leads.
                false);
    }

    private static synchronized PostgresContainer database() throws IOException, InterruptedException {
        if (database == null) {
            var started = PostgresContainer.start(PortAllocator.anyFree());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(started)));
            database = started;
        }
        return database;
    }

    private static void end(PostgresContainer database) {
        try {
            database.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
