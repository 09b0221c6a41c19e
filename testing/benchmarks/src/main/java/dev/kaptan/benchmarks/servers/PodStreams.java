package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.runtime.builtin.BuiltInImage;

import io.fabric8.kubernetes.client.readiness.Readiness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Moves data to and from Pods with kubectl, and checks that all of it arrives. */
final class PodStreams {

    enum Transfer {
        EXEC("Output of exec"),
        LOGS("logs"),
        UPLOAD("cp to a Pod"),
        DOWNLOAD("cp from a Pod"),
        FORWARD("port-forward");

        private final String title;

        Transfer(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    private static final long MEGABYTE = 1_000_000;

    /** With its line break, it has 100 bytes. */
    private static final String LOG_LINE = "x".repeat(99);

    /** {@code kubectl cp} runs {@code tar} and {@code test} in the container. */
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{
             "restartPolicy":"Never","terminationGracePeriodSeconds":0,
             "volumes":[{"name":"busybox","hostPath":{"path":"%s"}},{"name":"data","emptyDir":{}}],
             "containers":[{"name":"c","image":"%s","command":["/bin/sh","-c","%s"],
              "volumeMounts":[{"name":"data","mountPath":"/data"},
               {"name":"busybox","mountPath":"/bin/sh"},{"name":"busybox","mountPath":"/bin/tar"},
               {"name":"busybox","mountPath":"/bin/test"}]}]}}
            """;

    private final RunningCluster cluster;
    private final Path kubectl;
    private final Path busybox;
    private final Path file;

    /** Starts the Pod that serves all transfers but logs. */
    PodStreams(RunningCluster cluster, Path kubectl, Path busybox, Path directory)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.kubectl = kubectl;
        this.busybox = busybox;
        this.file = directory.resolve("transferred");
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        create("server", "httpd -f -p 8080 -h /data");
        cluster.awaitPod("server", Readiness::isPodReady);
    }

    private void create(String name, String script) {
        cluster.post(
                RunningCluster.PODS,
                POD.formatted(name, busybox, BuiltInImage.HELLO.reference(), script));
    }

    /** Creates the data of a transfer. */
    void prepare(Transfer transfer, int megabytes) throws IOException, InterruptedException {
        long bytes = megabytes * MEGABYTE;
        Files.deleteIfExists(file);
        shell("rm -f /data/*; truncate -s %d /data/source".formatted(bytes));
        if (transfer == Transfer.UPLOAD) {
            try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(bytes);
            }
        } else if (transfer == Transfer.LOGS) {
            var name = "log-" + megabytes;
            create(
                    name,
                    "yes %s | head -c %d >/data/lines; for i in $(seq %d); do cat /data/lines; done"
                            .formatted(LOG_LINE, MEGABYTE, megabytes));
            cluster.awaitPod(name, pod -> "Succeeded".equals(pod.getStatus().getPhase()));
        }
    }

    void run(Transfer transfer, int megabytes) throws IOException, InterruptedException {
        long arrived =
                switch (transfer) {
                    case EXEC -> outputSize("exec", "server", "--", "sh", "-c", "cat /data/source");
                    case LOGS -> outputSize("logs", "log-" + megabytes);
                    case UPLOAD -> {
                        LocalCommandRunner.run(command("cp", file.toString(), "server:/data/copy"));
                        yield Long.parseLong(shell("stat -c %s /data/copy"));
                    }
                    case DOWNLOAD -> {
                        LocalCommandRunner.run(
                                command("cp", "server:/data/source", file.toString()));
                        yield Files.size(file);
                    }
                    case FORWARD -> downloadThroughPort();
                };
        if (arrived != megabytes * MEGABYTE) {
            throw new IllegalStateException(
                    "%s moved %d bytes of %d MB".formatted(transfer.title(), arrived, megabytes));
        }
    }

    private String shell(String script) throws IOException, InterruptedException {
        return LocalCommandRunner.run(command("exec", "server", "--", "sh", "-c", script));
    }

    private long outputSize(String... arguments) throws IOException, InterruptedException {
        var process = start(arguments);
        long size = size(process.getInputStream());
        process.waitFor();
        return size;
    }

    private long downloadThroughPort() throws IOException {
        var forward = start("port-forward", "--address=127.0.0.1", "server", ":8080");
        try {
            var address = forward.inputReader().readLine().split(" ", -1)[2];
            return size(URI.create("http://" + address + "/source").toURL().openStream());
        } finally {
            forward.destroy();
        }
    }

    private static long size(InputStream data) throws IOException {
        try (data) {
            return data.transferTo(OutputStream.nullOutputStream());
        }
    }

    private Process start(String... arguments) throws IOException {
        return new ProcessBuilder(command(arguments))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private List<String> command(String... arguments) {
        return Stream.concat(
                        Stream.of(kubectl.toString(), "--kubeconfig=" + cluster.kubeconfig()),
                        Stream.of(arguments))
                .toList();
    }
}
