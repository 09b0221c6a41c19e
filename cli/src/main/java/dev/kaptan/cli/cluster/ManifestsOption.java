package dev.kaptan.cli.cluster;

import dev.kaptan.cli.api.ApiClients;
import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.manifests.ManifestReconciler;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;

/** Keeps a cluster in sync with a folder of manifests, and reports in {@code run/manifests}. */
public record ManifestsOption(Path dataDirectory) {

    private Path reportFile() {
        return dataDirectory.resolve("run/manifests");
    }

    /**
     * Checks the value of the flag. A stored folder may be missing: its objects stay then.
     *
     * @throws IllegalArgumentException if it is no folder
     */
    public static void requireFolder(@Nullable String flag) {
        if (flag != null && !flag.equals(ClusterConfig.NONE) && !Files.isDirectory(Path.of(flag))) {
            throw new IllegalArgumentException(
                    "--manifests must be a folder with YAML or JSON files, or none, not " + flag);
        }
    }

    /** Null if the cluster has no folder. */
    public @Nullable ManifestReconciler keeper(@Nullable Path folder) throws IOException {
        Files.deleteIfExists(reportFile());
        return folder == null
                ? null
                : new ManifestReconciler(
                        () -> ApiClients.client(dataDirectory.resolve("kubeconfig")),
                        folder,
                        this::report,
                        InstantSource.system());
    }

    private void report(List<String> lines) {
        try {
            Files.createDirectories(reportFile().getParent());
            write(reportFile(), String.join("\n", lines) + "\n");
        } catch (IOException e) {
            System.err.println("kaptan: " + String.join("\n", lines));
        }
    }

    /** What was told last; nothing for a cluster without a folder. */
    public List<String> reported() throws IOException {
        return Files.exists(reportFile()) ? Files.readAllLines(reportFile()) : List.of();
    }

    /** For the launcher, which shows it when the cluster is up; empty without a folder. */
    public String describe() throws IOException {
        return reported().stream()
                .map(line -> "  manifests: %s%n".formatted(line))
                .collect(Collectors.joining());
    }

    /** The file appears whole. */
    private static void write(Path file, String text) throws IOException {
        var scratch = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(scratch, text);
        Files.move(scratch, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
