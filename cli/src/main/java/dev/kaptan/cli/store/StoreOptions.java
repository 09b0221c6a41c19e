package dev.kaptan.cli.store;

import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Options that select a store, either by data directory or with etcdctl's flags. */
public final class StoreOptions {

    @Option(names = "--data-dir")
    private @Nullable Path dataDirectory;

    @Option(names = "--endpoints", split = ",")
    private List<String> endpoints = List.of();

    @Option(names = "--cacert")
    private @Nullable Path ca;

    @Option(names = "--cert")
    private @Nullable Path certificate;

    @Option(names = "--key")
    private @Nullable Path key;

    /** Returns null without {@code --data-dir}. */
    public @Nullable Path dataDirectory() {
        return dataDirectory;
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
            return EtcdctlEndpoints.of(endpoints, ca, certificate, key);
        }
        if (dataDirectory == null) {
            throw new IllegalArgumentException("specify --data-dir or --endpoints");
        }
        return new StoreEndpointsFile(dataDirectory).read();
    }
}
