package dev.kaptan.exploration.process;

import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The environment of a program, in which the run's cluster is the only one that a client finds. Its
 * home directory has links to everything in the user's, except {@code .kube}. Thread-safe.
 */
final class Sandbox implements AutoCloseable {

    /** The variables by which clients find a cluster or credentials, other than KUBECONFIG. */
    private static final Pattern CLUSTER_VARIABLE =
            Pattern.compile(
                    "KUBERNETES_(MASTER|SERVICE_.*|PORT.*|AUTH_.*|CERTS_.*|NAMESPACE|KUBECONFIG.*)|HELM_KUBE.*|KUBE_CONFIG_PATHS?|K8S_AUTH_.*");

    private final Path root = Files.createTempDirectory("kaptan-explore-");
    private final Path home = root.resolve("home");
    private final Path kubeconfig = home.resolve(".kube/config");
    private final Path temporary = root.resolve("tmp");
    private final Set<ProcessTree> running = new HashSet<>();
    private final Path certificates;
    private final Set<Path> written = new HashSet<>();
    private boolean closed;

    /**
     * @param certificates null for the directory in which controller-runtime looks by default
     */
    Sandbox(@Nullable Path certificates) throws IOException {
        this.certificates =
                Objects.requireNonNullElse(
                        certificates, temporary.resolve("k8s-webhook-server/serving-certs"));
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

    /** Empties the temporary directory for a new run, and writes the files of a certificate. */
    synchronized void reset(Map<String, String> files) throws IOException {
        requireOpen();
        FileTrees.delete(temporary);
        Files.createDirectories(temporary);
        Files.createDirectories(certificates);
        for (var file : files.entrySet()) {
            var target = certificates.resolve(file.getKey());
            if (Files.exists(target) && !written.contains(target)) {
                throw new IllegalArgumentException(
                        target + " exists; move it away, or choose another --webhook-cert-dir");
            }
            written.add(target);
            DurableFiles.write(target, file.getValue(), DurableFiles.Mode.PRIVATE);
        }
    }

    /** Starts a command, in which {@code {kubeconfig}} and {@code {certs}} stand for paths. */
    synchronized ProcessTree start(List<String> command, String kubeconfigText, OutputTail output)
            throws IOException {
        requireOpen();
        Files.writeString(kubeconfig, kubeconfigText);
        var builder =
                new ProcessBuilder(
                        command.stream()
                                .map(each ->
                                        each.replace("{kubeconfig}", kubeconfig.toString())
                                                .replace("{certs}", certificates.toString()))
                                .toList());
        var environment = builder.environment();
        environment.keySet().removeIf(CLUSTER_VARIABLE.asMatchPredicate());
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

    synchronized void kill(ProcessTree tree) {
        tree.kill();
        running.remove(tree);
    }

    /** Kills all processes, and deletes the directories. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        running.forEach(ProcessTree::kill);
        for (var file : written) {
            Files.deleteIfExists(file);
        }
        FileTrees.delete(root);
    }
}
