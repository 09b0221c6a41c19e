package dev.kaptan.conformance;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs commands in running Pods. */
final class PodExec {

    private static final long TIMEOUT_SECONDS = 180;

    private PodExec() {}

    /** Runs a command in the container {@code main} and returns its standard output. */
    static String run(ClusterFixture cluster, String pod, String... command) {
        return runIn(cluster, pod, "main", command);
    }

    static String runIn(ClusterFixture cluster, String pod, String container, String... command) {
        var output = new ByteArrayOutputStream();
        try (var exec =
                cluster.client()
                        .pods()
                        .inNamespace(cluster.namespace())
                        .withName(pod)
                        .inContainer(container)
                        .writingOutput(output)
                        .exec(command)) {
            exec.exitCode().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return output.toString(StandardCharsets.UTF_8);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new AssertionError("a command in " + pod + " did not end", e);
        }
    }
}
