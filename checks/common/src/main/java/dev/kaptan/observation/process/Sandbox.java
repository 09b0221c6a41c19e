package dev.kaptan.observation.process;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.host.FileTrees;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The environment of a program, in which the run's cluster is the only one that a client finds. Its
 * home directory has links to everything in the user's, except {@code .kube}. Thread-safe.
 */
public final class Sandbox implements AutoCloseable {

    /** The variables by which clients find a cluster or credentials, other than KUBECONFIG. */
    private static final Pattern CLUSTER_VARIABLE =
            Pattern.compile(
                    "KUBERNETES_(MASTER|SERVICE_.*|PORT.*|AUTH_.*|CERTS_.*|NAMESPACE|KUBECONFIG.*)|HELM_KUBE.*|KUBE_CONFIG_PATHS?|K8S_AUTH_.*");

    private final Path root = Files.createTempDirectory("kaptan-explore-");
    private final Path home = root.resolve("home");
    private final Path kubeconfig = home.resolve(".kube/config");
    private final Path temporary = root.resolve("tmp");
    private final Set<ProcessTree> running = new HashSet<>();
    private boolean closed;

    public Sandbox() throws IOException {
        Files.createDirectories(mountPoint());
        Files.createDirectories(serviceAccount());
        Files.createDirectories(temporary);
        Files.createDirectories(kubeconfig.getParent());
        var own = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
        if (Files.isDirectory(own) && Files.isReadable(own)) {
            try (var entries = Files.list(own)) {
                for (var entry : entries.filter(each -> !each.endsWith(".kube")).toList()) {
                    Files.createSymbolicLink(
                            home.resolve(entry.getFileName()), entry.toAbsolutePath());
                }
            }
        }
    }

    /** Returns an empty directory, for {@link Namespaces}. */
    public Path mountPoint() {
        return root.resolve("mount");
    }

    public Path serviceAccount() {
        return root.resolve("serviceaccount");
    }

    /** Returns the program's TMPDIR. */
    public Path temporary() {
        return temporary;
    }

    /** Empties the temporary directory for a new run. */
    public synchronized void reset() throws IOException {
        requireOpen();
        FileTrees.delete(temporary);
        Files.createDirectories(temporary);
    }

    /** Starts a command, in which {@code {kubeconfig}} stands for a path. */
    public synchronized ProcessTree start(
            List<String> command,
            Map<String, String> variables,
            String kubeconfigText,
            OutputTail output)
            throws IOException {
        requireOpen();
        Files.writeString(kubeconfig, kubeconfigText);
        var builder =
                new ProcessBuilder(
                        command.stream()
                                .map(each -> each.replace("{kubeconfig}", kubeconfig.toString()))
                                .toList());
        var environment = builder.environment();
        environment.keySet().removeIf(CLUSTER_VARIABLE.asMatchPredicate());
        environment.putAll(variables);
        environment.put("KUBECONFIG", kubeconfig.toString());
        environment.put("HOME", home.toString());
        environment.put("TMPDIR", temporary.toString());
        var tree = new ProcessTree(builder, output);
        running.add(tree);
        return tree;
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the exploration has ended");
        }
    }

    public synchronized void kill(ProcessTree tree) {
        tree.kill();
        running.remove(tree);
    }

    /** Kills all processes, and deletes the directories. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        running.forEach(ProcessTree::kill);

        FileTrees.delete(root);
    }

    /**
     * @throws UserException if a word of a command names the user's own kubeconfig
     */
    public static void requireNoOwnKubeconfig(List<String> words) {
        var own =
                Stream.concat(
                                Stream.of(
                                        System.getenv()
                                                .getOrDefault("KUBECONFIG", "")
                                                .split(File.pathSeparator, -1)),
                                Stream.of(
                                        System.getenv()
                                                        .getOrDefault(
                                                                "HOME",
                                                                System.getProperty("user.home"))
                                                + "/.kube/"))
                        .filter(each -> each.contains("/"))
                        .toList();
        for (var word : words) {
            if (own.stream().anyMatch(word::contains)) {
                throw new UserException(
                        "'%s' names your own kubeconfig; write {kubeconfig} for that of the run"
                                .formatted(word));
            }
        }
    }
}
