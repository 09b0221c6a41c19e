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

/** The machine's {@code kubectl}, talking to one namespace of a cluster. */
final class Kubectl {

    private final Path folder;
    private final String namespace;

    /**
     * @param folder for the kubeconfig, caches and output
     */
    Kubectl(Path folder, String namespace, Kaptan cluster) throws IOException {
        this.folder = folder;
        this.namespace = namespace;
        Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig());
    }

    /** Skips the test on machines without it. */
    static void assumeInstalled() {
        assumeThat(System.getenv("PATH").split(File.pathSeparator))
                .as("kubectl is installed")
                .anyMatch(each -> Files.isExecutable(Path.of(each, "kubectl")));
    }

    /** The lines that a command prints, which must succeed. */
    List<String> run(String... words) throws Exception {
        var command = new ArrayList<>(List.of("kubectl", "--namespace=" + namespace));
        command.addAll(List.of(words));
        File output = folder.resolve("output").toFile();
        File errors = folder.resolve("errors").toFile();
        var builder = new ProcessBuilder(command).redirectOutput(output).redirectError(errors);
        builder.environment().put("KUBECONFIG", folder.resolve("kubeconfig").toString());
        builder.environment().put("HOME", folder.toString());
        Process process = builder.start();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s ends", command).isTrue();
        assertThat(process.exitValue())
                .as("%s: %s", command, Files.readString(errors.toPath()))
                .isZero();
        return Files.readAllLines(output.toPath());
    }

    /** What the last command said beside its output. */
    String warnings() throws IOException {
        return Files.readString(folder.resolve("errors"));
    }
}
