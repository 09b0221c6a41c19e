package dev.kaptan.spring;

import dev.kaptan.cluster.ClusterBuilder;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the embedded cluster.
 *
 * @param enabled Whether to start a cluster.
 * @param nodes Number of simulated Nodes, whose Pods become ready without running anything.
 * @param customResourcesOnly Whether to serve only CRDs and what they need, without Pods, Nodes and
 *     Services.
 * @param kubernetesVersion Kubernetes release whose API is served, such as 1.34. The default is the
 *     newest.
 * @param port HTTPS port on 127.0.0.1. Without one, a free port is opened if a kubeconfig is
 *     written.
 * @param store Where objects are kept. The default is the directory if one is set, else the
 *     application's DataSource if it has one, else memory.
 * @param directory Directory in which objects are kept.
 * @param schema PostgreSQL schema in which objects are kept. It is created if it does not exist.
 * @param encryptionKeys Keys for Secrets and signing keys in a directory or a database, each 32
 *     bytes in base64. The first one encrypts, and all of them decrypt.
 * @param encrypt Whether to encrypt Secrets and signing keys in a directory or a database.
 * @param authenticationProviders Names of the AuthenticationProvider beans that authenticate bearer
 *     tokens of API requests, in order.
 * @param swaggerUi Whether to serve Swagger UI and the web UI on the HTTPS port, and to log a
 *     single-use link that signs in as the administrator.
 * @param kubeconfig File to which the administrator's kubeconfig is written. It is removed at
 *     shutdown, and an existing file is replaced only if Kaptan wrote it.
 * @param disable Components, controllers and plugins to turn off, such as scheduler or
 *     job-controller.
 * @param enableOnly The only components and built-in controllers that run. The default is all.
 */
@ConfigurationProperties("kaptan.cluster")
public record KaptanClusterProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("0") int nodes,
        @DefaultValue("false") boolean customResourcesOnly,
        @Nullable String kubernetesVersion,
        @Nullable Integer port,
        @Nullable Store store,
        @Nullable File directory,
        @DefaultValue("kaptan_state") String schema,
        @DefaultValue List<String> encryptionKeys,
        @DefaultValue("true") boolean encrypt,
        @DefaultValue List<String> authenticationProviders,
        @DefaultValue("false") boolean swaggerUi,
        @Nullable File kubeconfig,
        @DefaultValue Set<String> disable,
        @Nullable Set<String> enableOnly) {

    /** Where a cluster keeps its objects. */
    public enum Store {
        /** In the heap, until the application stops. */
        MEMORY,
        /** In the directory, with the embedded store. */
        DIRECTORY,
        /** In the application's PostgreSQL database, with the Spring Data store. */
        DATA_SOURCE
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "KaptanClusterProperties";
    }

    /**
     * @throws IllegalArgumentException if a value is invalid
     */
    void applyTo(ClusterBuilder builder) {
        builder.disable(disable);
        if (nodes != 0) {
            builder.nodes(nodes);
        }
        if (customResourcesOnly) {
            builder.customResourcesOnly();
        }
        Optional.ofNullable(kubernetesVersion).ifPresent(builder::kubernetesVersion);
        Optional.ofNullable(port).ifPresent(builder::port);
        Optional.ofNullable(enableOnly).ifPresent(builder::enableOnly);
    }
}
