package dev.kaptan.standalone.config;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * Records the store's member count and the API port from which the members' peer ports were
 * derived.
 */
public record StoreTopology(Path dataDirectory) {

    /**
     * Returns the member count: 0 if there is no store yet, and 1 for a store without a recorded
     * count.
     */
    public int recorded() {
        var members = ClusterMetadata.read(dataDirectory).storeMembers();
        if (members != null) {
            return members;
        }
        // An empty directory is not a store: it may be a new volume.
        var first = dataDirectory.resolve(StoreMember.directory(0));
        try {
            return DataDirectoryLayout.children(first).isEmpty() ? 0 : 1;
        } catch (IOException e) {
            throw new StartupException(
                    "cannot read %s: %s".formatted(first, FileErrors.message(e)), e);
        }
    }

    /** Returns the API port from which the members' ports were derived, or 0 if unknown. */
    public int recordedPort() {
        return Objects.requireNonNullElse(ClusterMetadata.read(dataDirectory).storeBasePort(), 0);
    }

    /** Returns the member count, even if its record is lost, or 1 if there is no store yet. */
    public int members() throws IOException {
        var members = ClusterMetadata.read(dataDirectory).storeMembers();
        return Math.max(
                1,
                members == null
                        ? new DataDirectoryLayout(dataDirectory).storesWithData()
                        : members);
    }

    /** Returns how long a slow host may take to read or copy the store: one second per MiB. */
    public Duration loadTime() {
        return Duration.ofSeconds(new DataDirectoryLayout(dataDirectory).storeBytes() >> 20);
    }

    public void record(int members, int port) {
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withStore(members, port));
    }

    /** Records the member count without a port, so that the next start may use any port. */
    public void record(int members) {
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withStore(members, null));
    }
}
