package dev.kaptan.spring;

import dev.kaptan.cluster.ClusterBuilder;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.io.File;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the embedded cluster.
 *
 * @param enabled Whether to start a cluster.
 * @param simulatedNodes Number of Nodes whose Pods become ready without running anything.
 * @param customResourcesOnly Whether to serve only CRDs and what they need, without Pods, Nodes and
 *     Services.
 * @param kubernetesVersion Kubernetes release whose API is served, such as 1.34. The default is the
 *     newest.
 * @param port HTTPS port on 127.0.0.1. Without one, a free port is opened if a kubeconfig is
 *     written.
 * @param kubeconfig File to which the administrator's kubeconfig is written. It is removed at
 *     shutdown, and an existing file is replaced only if Kaptan wrote it.
 * @param disable Components, controllers and plugins to turn off, such as scheduler or
 *     job-controller.
 * @param enableOnly The only components and built-in controllers that run. The default is all.
 */
@ConfigurationProperties("kaptan.cluster")
public record KaptanClusterProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("0") int simulatedNodes,
        @DefaultValue("false") boolean customResourcesOnly,
        @Nullable String kubernetesVersion,
        @Nullable Integer port,
        @Nullable File kubeconfig,
        @DefaultValue Set<String> disable,
        @Nullable Set<String> enableOnly) {

    /**
     * @throws IllegalArgumentException if a value is invalid
     */
    void applyTo(ClusterBuilder builder) {
        builder.disable(disable);
        if (simulatedNodes != 0) {
            builder.simulatedNodes(simulatedNodes);
        }
        if (customResourcesOnly) {
            builder.customResourcesOnly();
        }
        Optional.ofNullable(kubernetesVersion).ifPresent(builder::kubernetesVersion);
        Optional.ofNullable(port).ifPresent(builder::port);
        Optional.ofNullable(enableOnly).ifPresent(builder::enableOnly);
    }
}
