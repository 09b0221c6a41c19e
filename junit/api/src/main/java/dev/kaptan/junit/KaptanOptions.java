package dev.kaptan.junit;

import dev.kaptan.junit.internal.ClusterSettings;
import dev.kaptan.plugin.Plugin;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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
    public static final KaptanOptions DEFAULT = new KaptanOptions(new Values());

    private static final int MAX_NODES = 1000;

    /** Changed only before a final field refers to it. */
    private static final class Values implements Cloneable {
        int nodes = 1;
        boolean rbac = true;
        Set<String> disabled = Set.of();
        String kubernetesVersion = "";
        String ipFamily = "ipv4";
        boolean containers;
        @Nullable Path file;
        @Nullable String passphrase;
        Clock clock = Clock.systemUTC();
        List<Object> plugins = List.of();

        Values copy() {
            try {
                return (Values) clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private final Values values;

    private KaptanOptions(Values values) {
        this.values = values;
    }

    private KaptanOptions with(Consumer<Values> change) {
        var copy = values.copy();
        change.accept(copy);
        return new KaptanOptions(copy);
    }

    boolean hasContainers() {
        return values.containers;
    }

    ClusterSettings settings() {
        return new ClusterSettings(
                values.nodes,
                values.rbac,
                values.disabled,
                values.kubernetesVersion,
                values.ipFamily,
                values.file,
                values.passphrase,
                values.clock,
                values.plugins);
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
        return with(copy -> copy.nodes = nodes);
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
        return with(copy -> {
            copy.file = file;
            copy.passphrase = null;
        });
    }

    /**
     * Like {@link #from(Path)}, with a passphrase.
     *
     * @param file the export
     * @param passphrase that of its Secrets
     * @return the changed options
     */
    public KaptanOptions from(Path file, String passphrase) {
        return with(copy -> {
            copy.file = file;
            copy.passphrase = passphrase;
        });
    }

    /**
     * Sets whether RBAC is enforced.
     *
     * @param rbac false to make every user an administrator
     * @return the changed options
     */
    public KaptanOptions withRbac(boolean rbac) {
        return with(copy -> copy.rbac = rbac);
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
        return with(copy -> copy.kubernetesVersion = kubernetesVersion);
    }

    /**
     * Sets the IP families of Services, Nodes and Pods. Another value makes {@link
     * Kaptan#start(KaptanOptions)} fail, as does any but {@code ipv4} with real containers.
     *
     * @param ipFamily {@code ipv4}, {@code ipv6} or {@code dual}
     * @return the changed options
     */
    public KaptanOptions withIpFamily(String ipFamily) {
        return with(copy -> copy.ipFamily = ipFamily);
    }

    /**
     * Switches components off, for tests that write a status themselves. An unknown name makes
     * {@link Kaptan#start(KaptanOptions)} fail with a list of the valid ones.
     *
     * @param components {@code scheduler}, {@code kubelet}, plugins, or controllers as
     *     kube-controller-manager names them, such as {@code deployment-controller}
     * @return the changed options
     */
    public KaptanOptions disable(String... components) {
        var all = new HashSet<>(values.disabled);
        all.addAll(List.of(components));
        return with(copy -> copy.disabled = Set.copyOf(all));
    }

    /**
     * Sets the clock that the cluster follows, to which {@link Kaptan#advance} adds. While it
     * stands still, so do all timers, including those of retries.
     *
     * @param clock the default is the system clock
     * @return the changed options
     */
    public KaptanOptions withClock(Clock clock) {
        return with(copy -> copy.clock = clock);
    }

    /**
     * Adds plugins. The test needs the dependency {@code dev.kaptan:kaptan-plugin-api} with Jackson
     * 3.1 or newer, and for scheduler plugins and controllers also fabric8 8. Otherwise {@link
     * Kaptan#start(KaptanOptions)} fails.
     *
     * @param plugins those of one kind are called in this order
     * @return the changed options
     */
    public KaptanOptions withPlugins(Plugin... plugins) {
        return withPluginObjects(List.<Object>of((Object[]) plugins));
    }

    /** Has no type of the plugin API, which most tests cannot load. */
    KaptanOptions withPluginObjects(List<Object> plugins) {
        var all = new ArrayList<>(values.plugins);
        all.addAll(plugins);
        return with(copy -> copy.plugins = List.copyOf(all));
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
        return with(copy -> copy.containers = containers);
    }
}
