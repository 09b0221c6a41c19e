package dev.kaptan.spring;

import dev.kaptan.cluster.ClusterBuilder;

/**
 * A bean that changes the cluster's builder, after the properties and the plugin beans are applied.
 */
@FunctionalInterface
public interface ClusterBuilderCustomizer {

    void customize(ClusterBuilder builder);
}
