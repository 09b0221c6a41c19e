package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ControlSocket;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;

@Timeout(60)
class ControlRequestQueueTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir Path directory;

    @Test
    void aCommandWaitsForAnEarlierRequestAndSaysWhy() throws Exception {
        var cluster = new ClusterHandle(new Installation(directory, null), directory);
        try (var queue = ControlRequestQueue.listen(cluster.layout(), Map.of());
                var threads = Executors.newSingleThreadExecutor()) {
            var command =
                    threads.submit(() -> {
                        cluster.awaitRequests(new PrintStream(printed, true, UTF_8));
                        return null;
                    });
            var request = queue.await(Duration.ofMinutes(1));
            Polling.await("the reason").until(() -> printed.size() > 0);
            assertThat(command).isNotDone();
            request.succeed("");
            command.get();
        }
        assertThat(printed.toString(UTF_8))
                .isEqualTo("Waiting until Kaptan has saved or loaded a snapshot.\n");
    }

    @Test
    void aCommandGetsTheCauseOfAFailedApiRequest() throws Exception {
        var layout = new ClusterHandle(new Installation(directory, null), directory).layout();
        try (var queue = ControlRequestQueue.listen(layout, Map.of());
                var threads = Executors.newSingleThreadExecutor()) {
            var command =
                    threads.submit(() -> new ControlSocket(layout.clusterSocket()).call("save"));

            queue.await(Duration.ofMinutes(1))
                    .reject(new KubernetesClientException("Failed", new IOException("reset")));

            assertThatThrownBy(command::get).cause().hasMessage("reset");
        }
    }

    @Test
    void aCommandDoesNotWaitForAClusterThatHasExited() throws InterruptedException {
        new ClusterHandle(new Installation(directory, null), directory)
                .awaitRequests(new PrintStream(printed, true, UTF_8));

        assertThat(printed.size()).isZero();
    }
}
