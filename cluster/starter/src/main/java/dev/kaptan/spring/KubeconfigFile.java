package dev.kaptan.spring;

import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The administrator's kubeconfig, which exists while the cluster runs. Only its owner can read it.
 */
record KubeconfigFile(Path file) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KubeconfigFile.class);

    /**
     * Tells a file that a crashed run has left from a user's own, such as {@code ~/.kube/config}.
     */
    private static final String HEADER =
            "# Written by an embedded Kaptan cluster, and valid while it runs.\n";

    /**
     * @throws StartupException if the file cannot be written, or is not ours to replace
     */
    static KubeconfigFile write(Path path, KaptanCluster cluster) {
        var file = path.toAbsolutePath();
        try {
            if (Files.exists(file) && !FileLimit.MANIFEST.readString(file).startsWith(HEADER)) {
                throw new StartupException(
                        "kaptan.cluster.kubeconfig: %s exists, and Kaptan did not write it"
                                .formatted(file),
                        null);
            }
            Files.createDirectories(file.resolveSibling(""));
            DurableFiles.write(file, HEADER + cluster.kubeconfig());
        } catch (IOException e) {
            throw new StartupException(
                    "kaptan.cluster.kubeconfig: cannot write %s: %s".formatted(file, e), e);
        }
        LOG.info("Kaptan is ready: kubectl --kubeconfig {} api-resources", file);
        return new KubeconfigFile(file);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
