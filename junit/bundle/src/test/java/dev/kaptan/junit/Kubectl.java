package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the host's {@code kubectl} against one namespace of a cluster. */
final class Kubectl {

    private final Path directory;
    private final String namespace;

    /**
     * @param directory the directory for the kubeconfig, caches and output
     */
    Kubectl(Path directory, String namespace, Kaptan cluster) throws IOException {
        this.directory = directory;
        this.namespace = namespace;
        Files.writeString(directory.resolve("kubeconfig"), cluster.kubeconfig());
    }

    /** Skips the test if kubectl is not installed. */
    static void assumeInstalled() {
        assumeThat(System.getenv("PATH").split(File.pathSeparator))
                .as("kubectl is installed")
                .anyMatch(each -> Files.isExecutable(Path.of(each, "kubectl")));
    }

    /** Runs a command that must succeed and returns its output lines. */
    List<String> run(String... args) throws Exception {
        var command = new ArrayList<>(List.of("kubectl", "--namespace=" + namespace));
        command.addAll(List.of(args));
        File output = directory.resolve("output").toFile();
        File errors = directory.resolve("errors").toFile();
        var builder = new ProcessBuilder(command).redirectOutput(output).redirectError(errors);
        builder.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
        builder.environment().put("HOME", directory.toString());
        Process process = builder.start();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s ends", command).isTrue();
        assertThat(process.exitValue())
                .as("%s: %s", command, Files.readString(errors.toPath()))
                .isZero();
        return Files.readAllLines(output.toPath());
    }

    /** Returns the standard error of the last command. */
    String warnings() throws IOException {
        return Files.readString(directory.resolve("errors"));
    }
}
