package dev.kaptan.cli.datadir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists every top-level entry that Kaptan creates in a data directory. */
public record DataDirectoryLayout(Path directory) {

    /** The suffix of a temporary file that will replace the file of the same name without it. */
    static final String TEMP_SUFFIX = ".new";

    /**
     * Configuration files that an administrator provides, and the contents of a new file system.
     */
    static final Set<String> ALLOWED_BEFORE_FIRST_START =
            Set.of(
                    "abac.jsonl",
                    "audit-policy.yaml",
                    "audit-webhook.yaml",
                    "authentication.yaml",
                    "authorization.yaml",
                    "token-webhook.yaml",
                    "lost+found");

    /** The directories of the store's members. */
    public static final List<String> STORES =
            List.of("state", "state-2", "state-3", "state-4", "state-5");

    private static final List<String> FILES =
            List.of(
                    "api-servers",
                    "autostart",
                    ConfigFile.NAME,
                    "control-plane",
                    "controller-manager.conf",
                    "docker-host",
                    "joined",
                    "joining-control-plane",
                    "kubeconfig",
                    "kubelet.conf",
                    "lock",
                    "name",
                    "network.conf",
                    "restore-committed",
                    "scheduler.conf",
                    "service-cidr",
                    "simulated",
                    "state-members");

    private static final List<String> DIRECTORIES =
            List.of("engine", "nodes", "snapshots", "logs", "run", "pki");

    /** Returns how many numbered nodes have credentials here, counting from {@code node-1}. */
    public int nodes() {
        int count = 0;
        while (Files.exists(directory.resolve(kubeconfigOf("node-" + (count + 1))))) {
            count++;
        }
        return count;
    }

    /** Deletes the credentials of a node that was removed. */
    public void deleteCredentials(String node) throws IOException {
        // Delete the kubeconfig first, because reset finds it through its certificate.
        Files.deleteIfExists(directory.resolve(kubeconfigOf(node)));
        for (var stem : List.of("pki/kubelet-" + node, "pki/clients/" + kubeconfigOf(node))) {
            Files.deleteIfExists(directory.resolve(stem + ".crt"));
            Files.deleteIfExists(directory.resolve(stem + ".key"));
        }
    }

    private static String kubeconfigOf(String node) {
        return "kubelet-" + node + ".conf";
    }

    /** The total size of the store's files, in bytes. */
    public long storeBytes() {
        return STORES.stream().mapToLong(store -> size(directory.resolve(store).toFile())).sum();
    }

    /** Unlike {@code Files.walk}, tolerates files that a running store deletes meanwhile. */
    private static long size(File file) {
        var children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(DataDirectoryLayout::size).sum();
    }

    /** Deletes a directory recursively. */
    public interface DirectoryRemover {
        void delete(Path path) throws IOException;
    }

    /**
     * Deletes Kaptan's entries by their exact names. The marker is kept as long as user files
     * remain, so that the next cluster can use them.
     *
     * @return the names of the entries that were kept
     */
    public List<String> delete(DirectoryRemover remover) throws IOException {
        for (var name : files()) {
            deleteFile(name);
            deleteFile(name + TEMP_SUFFIX);
        }
        for (var name : directories()) {
            remover.delete(directory.resolve(name));
        }
        var kept =
                children(directory).stream()
                        .filter(name ->
                                !name.equals(DataDirectoryMarker.MARKER)
                                        && !name.equals("lost+found"))
                        .toList();
        if (kept.isEmpty()) {
            Files.deleteIfExists(directory.resolve(DataDirectoryMarker.MARKER));
            if (!Files.isSymbolicLink(directory)) {
                var _ = directory.toFile().delete(); // a mount point cannot be deleted
            }
        }
        return kept;
    }

    private void deleteFile(String name) throws IOException {
        if (!Files.isDirectory(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    /** Each kubeconfig that Kaptan wrote has its certificate in {@code pki/clients}. */
    private List<String> files() throws IOException {
        var kubeconfigs =
                children(directory.resolve("pki/clients")).stream()
                        .filter(name -> name.endsWith(".conf.crt"))
                        .map(name -> name.substring(0, name.length() - ".crt".length()));
        return Stream.concat(kubeconfigs, FILES.stream()).toList();
    }

    private static List<String> directories() {
        var stores =
                STORES.stream()
                        .flatMap(name -> Stream.of(name, name + ".restoring", name + ".replaced"));
        return Stream.concat(stores, DIRECTORIES.stream()).toList();
    }

    /** Returns the sorted names in a directory; empty if it does not exist. */
    public static List<String> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var children = Files.list(directory)) {
            return children.map(child -> child.getFileName().toString()).sorted().toList();
        }
    }
}
