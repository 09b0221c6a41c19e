package dev.kaptan.cli.options;

import dev.kaptan.standalone.store.EtcdctlEndpointParser;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Options that select a store, either by data directory or with etcdctl's flags. */
public final class StoreOptions {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--endpoints",
            paramLabel = "URL",
            description = "Endpoints of any store or etcd, instead of the cluster's",
            split = ",")
    private List<String> endpoints = List.of();

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "CA certificate of those endpoints")
    private @Nullable Path ca;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "Client certificate for those endpoints")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Key of that client certificate")
    private @Nullable Path key;

    /**
     * Returns the cluster selected by {@code --name} or {@code --data-dir}. {@code --endpoints}
     * takes precedence over it.
     */
    public ClusterHandle cluster() throws IOException {
        return selector.cluster();
    }

    /**
     * Returns whether the store is specified directly by its endpoints, rather than through a
     * cluster.
     */
    public boolean hasEndpoints() {
        return !endpoints.isEmpty();
    }

    public StoreEndpoints endpoints() throws IOException {
        if (!endpoints.isEmpty()) {
            return EtcdctlEndpointParser.of(endpoints, ca, certificate, key);
        }
        var cluster = cluster();
        cluster.requireNotPaused();
        cluster.require(cluster.layout().storeEndpoints());
        return new StoreEndpointsFile(cluster.directory()).read();
    }
}
