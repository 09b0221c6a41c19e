package dev.kaptan.standalone.datadir;

import static dev.kaptan.cluster.snapshot.SnapshotManifest.MAX_AGENTS;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The layout of a data directory: the path of every entry that Kaptan creates or reads. */
public record DataDirectoryLayout(Path directory) {

    /**
     * The entries allowed in a new data directory: an administrator's configuration files and
     * {@code lost+found}.
     */
    static final Set<String> ALLOWED_BEFORE_FIRST_START =
            Set.of(
                    "abac.jsonl",
                    "audit-policy.yaml",
                    "audit-webhook.yaml",
                    "authentication.yaml",
                    "authorization.yaml",
                    RegistriesFile.NAME,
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
                    "docker-logins.json",
                    "file-registries.json",
                    "joined",
                    "joining-control-plane",
                    "kubeconfig",
                    "kubelet.conf",
                    "location",
                    "lock",
                    ClusterMetadata.NAME,
                    "network.conf",
                    "node-count",
                    "node-names",
                    "restore-committed",
                    "scheduler.conf",
                    "shared-keys",
                    "store-created",
                    StoreIdentity.FILE);

    private static final List<String> DIRECTORIES =
            List.of("reserve", "engine", "nodes", "snapshots", "logs", "run", "pki");

    /** Returns the path of the saved options, {@code config.yaml}. */
    public Path config() {
        return directory.resolve(ConfigFile.NAME);
    }

    /** Returns the file with the registries' logins and TLS settings of the last cluster file. */
    public Path fileRegistries() {
        return directory.resolve("file-registries.json");
    }

    /** Returns the file in which a cluster in a container gets the logins of its user. */
    public Path dockerLogins() {
        return directory.resolve("docker-logins.json");
    }

    /** Returns the path of the {@link ClusterMetadata}. */
    public Path metadata() {
        return directory.resolve(ClusterMetadata.NAME);
    }

    /** Returns the file that records that the built-in store has started at least once. */
    public Path storeCreated() {
        return directory.resolve("store-created");
    }

    /** Returns the file with the path at which the cluster has run. */
    public Path location() {
        return directory.resolve("location");
    }

    /** Returns the file by which the API server recognizes the cluster's store. */
    public Path storeId() {
        return directory.resolve(StoreIdentity.FILE);
    }

    /** Returns the directory of the {@link DiskReserve}. */
    Path reserve() {
        return directory.resolve("reserve");
    }

    /** Returns the number of store members that have data. */
    public int storesWithData() throws IOException {
        int count = 0;
        for (var store : STORES) {
            count += children(directory.resolve(store)).isEmpty() ? 0 : 1;
        }
        return count;
    }

    /** Returns whether a store exists, or will once an interrupted restore is completed. */
    public boolean hasStore() throws IOException {
        return storesWithData() > 0 || Files.exists(directory.resolve("restore-committed"));
    }

    /** Returns the file that marks the directory as Kaptan's. */
    public Path marker() {
        return directory.resolve(DataDirectoryMarker.MARKER);
    }

    /** Returns the administrator's kubeconfig. */
    public Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    /** Returns the directory of certificates and keys. */
    public Path pki() {
        return directory.resolve("pki");
    }

    /** Returns the certificate of the cluster's CA. */
    public Path caCertificate() {
        return directory.resolve("pki/ca.crt");
    }

    /** Returns the path of the EncryptionConfiguration file. */
    public Path encryptionConfig() {
        return directory.resolve("pki/encryption.yaml");
    }

    /** Returns the audit policy, which an administrator provides. */
    public Path auditPolicy() {
        return directory.resolve("audit-policy.yaml");
    }

    /** Returns the audit webhook configuration, which an administrator provides. */
    public Path auditWebhook() {
        return directory.resolve("audit-webhook.yaml");
    }

    /**
     * Returns the files in this directory that Kaptan did not create, such as an administrator's
     * configuration files and the certificates that they name.
     */
    public List<Path> userFiles() throws IOException {
        var own = files();
        return children(directory).stream()
                .filter(name -> !own.contains(name) && !name.equals(DataDirectoryMarker.MARKER))
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .toList();
    }

    /** Returns the directory with one subdirectory per node. */
    public Path nodeDirectories() {
        return directory.resolve("nodes");
    }

    /** Returns the directory of the embedded engine and of downloaded tools. */
    public Path engine() {
        return directory.resolve("engine");
    }

    /** Returns the directory of named snapshots. */
    public Path snapshots() {
        return directory.resolve("snapshots");
    }

    /** Returns the file that the cluster's JVM locks. */
    public Path lock() {
        return directory.resolve("lock");
    }

    /** Returns the file that marks this host as a joined worker node. */
    public Path membership() {
        return directory.resolve("joined");
    }

    /** Returns the file that marks this host as part of a multi-node control plane. */
    public Path controlPlane() {
        return directory.resolve("control-plane");
    }

    /** Returns the file with the hashes of the keys that all control plane nodes share. */
    public Path sharedKeyHashes() {
        return directory.resolve("shared-keys");
    }

    /** Returns the file in which a joined host saves the cluster's API servers. */
    public Path apiServers() {
        return directory.resolve("api-servers");
    }

    /** Returns the environment file of the systemd unit that starts the cluster at boot. */
    public Path bootEnvironment() {
        return directory.resolve("autostart");
    }

    /** Returns the directory of logs. */
    public Path logs() {
        return directory.resolve("logs");
    }

    /** Returns the log file that all services share. */
    public Path log() {
        return directory.resolve("logs/kaptan.log");
    }

    /** Returns the audit log. */
    public Path auditLog() {
        return directory.resolve("logs/audit.log");
    }

    /** Returns the file that receives the standard output and error of the cluster's JVM. */
    public Path output() {
        return directory.resolve("logs/stdout.log");
    }

    /** Returns the directory of files that describe the running processes. */
    public Path run() {
        return directory.resolve("run");
    }

    /** Returns the file that exists while a signal to the cluster also stops its Pods. */
    public Path foregroundMarker() {
        return directory.resolve("run/foreground");
    }

    /** Returns the pid file of the cluster's JVM. */
    public Path clusterPid() {
        return directory.resolve("run/kaptan.pid");
    }

    /** Returns the control socket of the cluster's JVM. */
    public Path clusterSocket() {
        return directory.resolve("run/cluster.sock");
    }

    /** Returns the supervisor's pid file. */
    public Path supervisorPid() {
        return directory.resolve("run/supervisor.pid");
    }

    /** Returns the supervisor's control socket. */
    public Path supervisorSocket() {
        return directory.resolve("run/supervisor.sock");
    }

    /** Returns the file that the supervisor locks. */
    public Path supervisorLock() {
        return directory.resolve("run/supervisor.lock");
    }

    /**
     * Returns the file with the web UI's logins. Those from links without TLS must not be resumed
     * by a cluster that does not hold its port on {@code ::1} too.
     */
    public Path uiLogins(boolean ownsLocalhost) {
        return directory.resolve(ownsLocalhost ? "run/ui-logins" : "run/ui-logins-https");
    }

    /** Returns the file that exists while the cluster is paused. */
    public Path paused() {
        return directory.resolve("run/paused");
    }

    /** Returns the file that records the store's endpoints and TLS file paths. */
    public Path storeEndpoints() {
        return directory.resolve("run/store");
    }

    /** Returns the file with the result of the last sync of the manifest directory. */
    public Path manifestsReport() {
        return directory.resolve("run/manifests");
    }

    /** Returns the UIDs of the Pods that have files on the nodes of this host. */
    public List<String> podUids() throws IOException {
        var uids = new ArrayList<String>();
        for (var node : children(nodeDirectories())) {
            uids.addAll(children(nodeDirectories().resolve(node).resolve("pods")));
        }
        return uids;
    }

    /** Returns whether the file's parent directory is a Kaptan data directory. */
    public static boolean isClusterFile(Path file) {
        return Files.exists(file.resolveSibling(DataDirectoryMarker.MARKER));
    }

    /** Returns the names that the cluster's first nodes have or had. */
    public List<String> nodeNames(int count) {
        var file = directory.resolve("node-names");
        try {
            return SnapshotManifest.nodeNames(
                    Files.exists(file) ? FileLimit.SETTINGS.readLines(file) : List.of(), count);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the names of the nodes at a start: the wanted ones, and then those to be removed.
     *
     * @throws UserException if that would rename a node or repeat a name
     */
    public List<String> nodeNamesAtStart(List<String> wanted) {
        var names = new ArrayList<>(nodeNames(nodes()));
        for (int i = 0; i < wanted.size(); i++) {
            if (i == names.size()) {
                names.add(wanted.get(i));
            } else if (!names.get(i).equals(wanted.get(i))) {
                throw new UserException(
                        "the node %s cannot become %s: nodes are added and removed only at the end, and keep their names until a reset"
                                .formatted(names.get(i), wanted.get(i)));
            }
        }
        if (Set.copyOf(names).size() < names.size()) {
            throw new UserException("two nodes have the same name: " + names);
        }
        return names;
    }

    /** Records the result of {@link #nodeNamesAtStart}. */
    public void recordNodeNames(List<String> names) throws IOException {
        if (!names.equals(nodeNames(names.size()))) {
            DurableFiles.write(directory.resolve("node-names"), String.join("\n", names) + "\n");
        }
    }

    /** Returns the number of nodes that the cluster has. */
    public int nodes() {
        int count =
                (int)
                        nodeNames(MAX_AGENTS).stream()
                                .distinct()
                                .takeWhile(
                                        node -> Files.exists(directory.resolve(kubeconfigOf(node))))
                                .count();
        try {
            return count < MAX_AGENTS
                    ? count
                    : Math.clamp(
                            Integer.parseInt(
                                    FileLimit.SETTINGS
                                            .readString(directory.resolve("node-count"))
                                            .strip()),
                            count,
                            SimulatedNodes.MAX_NODES);
        } catch (IOException | NumberFormatException none) {
            return count;
        }
    }

    /** Records the number of nodes, if some have no agent, and therefore no kubeconfig to count. */
    public void recordNodes(int count) throws IOException {
        var file = directory.resolve("node-count");
        if (count > MAX_AGENTS) {
            DurableFiles.write(file, count + "\n");
        } else {
            Files.deleteIfExists(file);
        }
    }

    /** Deletes the credentials of a node that was removed. */
    public void deleteCredentials(String node) throws IOException {
        // Delete the kubeconfig before its certificate, which kaptan reset needs to find it.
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

    /** Returns the recursive size; unlike {@code Files.walk}, tolerates concurrent deletions. */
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
     * Deletes the files and directories that Kaptan created. If user files remain, the directory
     * stays marked as a data directory, so that a new cluster can use it.
     *
     * @return the names of the entries that were kept
     */
    public List<String> delete(DirectoryRemover remover) throws IOException {
        for (var name : files()) {
            deleteFile(name);
        }
        for (var name : directories()) {
            remover.delete(directory.resolve(name));
        }
        var kept =
                children(directory).stream()
                        .filter(name ->
                                !name.equals(DataDirectoryMarker.MARKER)
                                        && !DurableFiles.isTemporary(
                                                name, DataDirectoryMarker.MARKER)
                                        && !name.equals("lost+found"))
                        .toList();
        if (kept.isEmpty()) {
            DurableFiles.delete(marker());
            if (!Files.isSymbolicLink(directory)) {
                var _ = directory.toFile().delete(); // a mount point cannot be deleted
            }
        }
        return kept;
    }

    private void deleteFile(String name) throws IOException {
        if (!Files.isDirectory(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            DurableFiles.delete(directory.resolve(name));
        }
    }

    /**
     * Returns the names of Kaptan's files, including each kubeconfig with a certificate in {@code
     * pki/clients}.
     */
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
