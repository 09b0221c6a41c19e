package dev.kaptan.standalone.config.manifests;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.join.ControlPlaneConfig;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Implements {@code --manifests}: keeps a cluster in sync with a directory of manifests and reports
 * the result in {@code run/manifests}.
 */
public record ManifestsOptionHandler(Path dataDirectory) {

    private Path reportFile() {
        return new DataDirectoryLayout(dataDirectory).manifestsReport();
    }

    /**
     * Validates the {@code --manifests} flag. A directory saved by an earlier start is not
     * validated and may be missing.
     *
     * @throws UserException if a value does not exist
     */
    public static void requireExisting(@Nullable String flag) {
        for (var path :
                flag == null || flag.equals(ClusterConfig.NONE)
                        ? List.<String>of()
                        : ClusterSetting.MANIFESTS.split(flag)) {
            if (!Files.isDirectory(Path.of(path)) && !Files.isRegularFile(Path.of(path))) {
                throw new UserException(
                        "--manifests must be a directory or a file with YAML or JSON, or none, not "
                                + path);
            }
        }
    }

    /** Deletes the last report and returns a new reconciler, or null if there are no roots. */
    public @Nullable ManifestReconciler createReconciler(
            List<Path> roots, Supplier<KubernetesClient> clients) throws IOException {
        Files.deleteIfExists(reportFile());
        var plane = ControlPlaneConfig.read(dataDirectory);
        return roots.isEmpty()
                ? null
                : new ManifestReconciler(
                        clients,
                        roots,
                        plane == null ? null : plane.node(),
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

    /** Returns the last report; empty if the cluster has no manifest directory. */
    public List<String> lastReport() throws IOException {
        return Files.exists(reportFile()) ? Files.readAllLines(reportFile()) : List.of();
    }

    /**
     * Formats the report for the launcher's startup output; empty if there is no manifest
     * directory.
     */
    public String describe() throws IOException {
        return lastReport().stream()
                .map(line -> "  manifests: %s%n".formatted(line))
                .collect(Collectors.joining());
    }

    /** Writes the file atomically. */
    private static void write(Path file, String text) throws IOException {
        var scratch = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(scratch, text);
        Files.move(scratch, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
