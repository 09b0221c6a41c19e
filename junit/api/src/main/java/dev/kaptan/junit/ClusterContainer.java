package dev.kaptan.junit;

import dev.kaptan.junit.internal.ClusterSettings;
import dev.kaptan.testcontainers.KaptanContainer;

import java.time.Clock;

/** A cluster that runs in a container. */
record ClusterContainer(String kubeconfig, ClusterRule stop) {

    private static final String MODULE = "dev/kaptan/testcontainers/KaptanContainer.class";

    static ClusterContainer start(ClusterSettings options) {
        if (!options.rbac() || !options.disabled().isEmpty()) {
            throw new IllegalArgumentException(
                    "a cluster with real containers enforces RBAC and runs all components: omit"
                            + " rbac and disable");
        }
        if (!options.plugins().isEmpty() || !options.clock().equals(Clock.systemUTC())) {
            throw new IllegalArgumentException(
                    "a cluster with real containers runs in another JVM: omit plugins and clock");
        }
        if (options.file() != null) {
            throw new IllegalArgumentException(
                    "a cluster with real containers cannot start from a file: omit from");
        }
        if (!options.ipFamily().equals("ipv4")) {
            throw new IllegalArgumentException(
                    "a cluster in a container has only IPv4: omit ipFamily");
        }
        if (ClusterContainer.class.getClassLoader().getResource(MODULE) == null) {
            throw new IllegalStateException(
                    "real containers need the test dependency dev.kaptan:kaptan-testcontainers");
        }
        return Launcher.start(options);
    }

    /** Loaded only if the optional module is present. */
    private static final class Launcher {

        static ClusterContainer start(ClusterSettings options) {
            var container = new KaptanContainer().withNodes(options.nodes());
            if (!options.kubernetesVersion().isEmpty()) {
                container.withKubernetesVersion(options.kubernetesVersion());
            }
            container.start();
            return new ClusterContainer(container.getKubeconfig(), container::stop);
        }
    }
}
