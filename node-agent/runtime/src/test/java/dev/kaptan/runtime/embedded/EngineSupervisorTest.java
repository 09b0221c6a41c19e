package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

class EngineSupervisorTest {

    @TempDir Path directory;

    /** Without a retry, the node would wait for its engine until the next start. */
    @Test
    void retriesAndReportsAnyFailure() throws Exception {
        var attempts = new CountDownLatch(3);
        var engine = new EmbeddedEngine(EngineSettings.of(directory, List.of("a")));
        try (var reconciler =
                EngineSupervisor.start(
                        engine,
                        () -> {
                            attempts.countDown();
                            throw new IllegalStateException("unexpected");
                        },
                        Duration.ofMillis(1))) {
            reconciler.awaitFirstAttempt();
            assertThat(attempts.await(1, TimeUnit.MINUTES)).isTrue();
        }
        assertThat(EmbeddedEngine.waitReason(directory)).isNotNull();
    }
}
