package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The options of a cluster. Instances are immutable.
 *
 * <pre>{@code
 * try (var cluster = Kaptan.start(KaptanOptions.DEFAULT.withNodes(3))) {
 *     cluster.loseNode("node-3");
 * }
 * }</pre>
 */
public final class KaptanOptions {

    /** One node, RBAC enforced, and all components running. */
    public static final KaptanOptions DEFAULT =
            new KaptanOptions(1, true, Set.of(), "", "ipv4", false, null, null);

    private static final int MAX_NODES = 1000;

    final int nodes;
    final boolean rbac;
    final Set<String> disabled;

    /** Empty for the latest release. */
    final String kubernetesVersion;

    final String ipFamily;
    final boolean containers;
    final @Nullable Path file;
    final @Nullable String passphrase;

    private KaptanOptions(
            int nodes,
            boolean rbac,
            Set<String> disabled,
            String kubernetesVersion,
            String ipFamily,
            boolean containers,
            @Nullable Path file,
            @Nullable String passphrase) {
        this.file = file;
        this.passphrase = passphrase;
        this.ipFamily = ipFamily;
        this.containers = containers;
        this.nodes = nodes;
        this.rbac = rbac;
        this.disabled = disabled;
        this.kubernetesVersion = kubernetesVersion;
    }

    /**
     * Sets the number of simulated nodes, which are named {@code node-1} and so on.
     *
     * @param nodes 0 to 1000; with 0, Pods stay pending
     * @return the changed options
     * @throws IllegalArgumentException if the number is out of range
     */
    public KaptanOptions withNodes(int nodes) {
        if (nodes < 0 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("nodes must be 0 to 1000, not " + nodes);
        }
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }

    /**
     * Starts with the objects in a file of {@code kaptan snapshot export}, and with at least its
     * number of simulated nodes. Its Service ranges and IP families apply; its volume data, images
     * and other options do not. A passphrase is read from the variable {@code KAPTAN_PASSPHRASE}.
     *
     * @param file the export; an unusable one makes {@link Kaptan#start(KaptanOptions)} fail
     * @return the changed options
     */
    public KaptanOptions from(Path file) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, null);
    }

    /**
     * Like {@link #from(Path)}, with a passphrase.
     *
     * @param file the export
     * @param passphrase that of its Secrets
     * @return the changed options
     */
    public KaptanOptions from(Path file, String passphrase) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }

    /**
     * Sets whether RBAC is enforced.
     *
     * @param rbac false to make every user an administrator
     * @return the changed options
     */
    public KaptanOptions withRbac(boolean rbac) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }

    /**
     * Sets the Kubernetes release whose kinds, fields and defaults the cluster serves. An
     * unsupported version makes {@link Kaptan#start(KaptanOptions)} fail with a list of the valid
     * ones.
     *
     * @param kubernetesVersion {@code 1.34} to {@code 1.37}, or empty for the latest
     * @return the changed options
     */
    public KaptanOptions withKubernetesVersion(String kubernetesVersion) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }

    /**
     * Sets the IP families of Services, Nodes and Pods. Another value makes {@link
     * Kaptan#start(KaptanOptions)} fail, as does any but {@code ipv4} with real containers.
     *
     * @param ipFamily {@code ipv4}, {@code ipv6} or {@code dual}
     * @return the changed options
     */
    public KaptanOptions withIpFamily(String ipFamily) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }

    /**
     * Switches components off, for tests that write a status themselves. An unknown name makes
     * {@link Kaptan#start(KaptanOptions)} fail with a list of the valid ones.
     *
     * @param components {@code scheduler}, {@code kubelet}, or controllers as
     *     kube-controller-manager names them, such as {@code deployment-controller}
     * @return the changed options
     */
    public KaptanOptions without(String... components) {
        var all = new HashSet<>(disabled);
        all.addAll(List.of(components));
        return new KaptanOptions(
                nodes,
                rbac,
                Set.copyOf(all),
                kubernetesVersion,
                ipFamily,
                containers,
                file,
                passphrase);
    }

    /**
     * Sets whether Pods run real containers. The cluster then runs in a container, for which the
     * test needs Docker and the dependency {@code dev.kaptan:kaptan-testcontainers}.
     *
     * <p>Such a cluster has 1 to 50 nodes, enforces RBAC and runs all components. The methods of
     * {@link Kaptan} that control or observe the simulation throw {@link
     * UnsupportedOperationException}.
     *
     * @param containers true for real containers, false for simulated nodes
     * @return the changed options
     */
    public KaptanOptions withContainers(boolean containers) {
        return new KaptanOptions(
                nodes, rbac, disabled, kubernetesVersion, ipFamily, containers, file, passphrase);
    }
}
