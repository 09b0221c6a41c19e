package dev.kaptan.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A running upstream Kubernetes binary, installed by {@code tools/install-test-tools}. */
public final class UpstreamProcess implements AutoCloseable {

    private final Process process;

    private UpstreamProcess(Process process) {
        this.process = process;
    }

    static boolean installed() {
        return Files.isExecutable(binary("kube-apiserver"));
    }

    public static Path binary(String name) {
        var folder =
                Optional.ofNullable(System.getenv("KAPTAN_KUBERNETES"))
                        .orElse("/usr/local/lib/kaptan-test/kubernetes");
        return Path.of(folder, "bin", name);
    }

    /**
     * @param directory the directory for its log
     */
    static UpstreamProcess start(Path directory, String name, List<String> arguments)
            throws IOException {
        var args = new ArrayList<>(List.of(binary(name).toString()));
        args.addAll(arguments);
        return new UpstreamProcess(
                new ProcessBuilder(args)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve(name + ".log").toFile()))
                        .start());
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
