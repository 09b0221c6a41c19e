package dev.kaptan.standalone.run;

import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Refuses to start a cluster that has lost a part of its data directory, because the start would
 * silently create an empty replacement.
 */
public record ExistingClusterCheck(DataDirectoryLayout layout) {

    /** Records that the built-in store has started, so that its absence is an error from now on. */
    void recordStoreCreated() throws IOException {
        if (!Files.exists(layout.storeCreated())) {
            DurableFiles.write(layout.storeCreated(), "");
        }
    }

    /** Call this before anything writes the metadata. */
    public void requireKeysAndMetadata() throws IOException {
        if (!layout.hasStore()) {
            return;
        }
        new ClusterRootKeys(layout.directory()).requireComplete();
        if (Files.exists(layout.storeCreated()) && layout.metadata().toFile().length() == 0) {
            throw new IOException(
                    ("the cluster exists, but %s is missing: restore it from a copy, or rebuild it"
                         + " with kaptan backup FILE --member-dir %s --without-keys and kaptan"
                         + " restore FILE --force")
                            .formatted(layout.metadata(), layout.directory().resolve("state")));
        }
    }

    /**
     * Keeps a cluster that has run without a record of its store from moving to an empty one.
     *
     * @param saved the options of its last start
     */
    void expectClusterInStore(ClusterConfig saved, ClusterConfig config) throws IOException {
        var before = saved.get(ClusterSetting.ETCD_SERVERS);
        if (Files.notExists(layout.storeId())
                && Files.exists(before == null ? layout.storeCreated() : layout.kubeconfig())
                && !Objects.equals(before, config.get(ClusterSetting.ETCD_SERVERS))) {
            StoreIdentity.ANY_CLUSTER.write(layout.storeId());
        }
    }

    /**
     * Checks that the directory is where its PersistentVolumes and containers expect it, and
     * records that place. A copy would write into the volumes of the original, and take over its
     * containers.
     */
    public void requireLocation() throws IOException {
        var here = layout.directory().toAbsolutePath().normalize();
        if (Files.exists(layout.location())) {
            var before = Path.of(FileLimit.SETTINGS.readString(layout.location()));
            boolean copied = Files.exists(before);
            if (copied && Files.isSameFile(before, here)) {
                return;
            }
            if (VolumeData.count(here) > 0 || copied && !layout.podUids().isEmpty()) {
                throw new UserException(
                        "%s was %s from %s, which its volumes and Pods still use: start the cluster there, and bring it here with kaptan backup and kaptan restore"
                                .formatted(here, copied ? "copied" : "moved", before));
            }
        }
        DurableFiles.write(layout.location(), here.toString());
    }

    /** Checks that a built-in store that has existed is still there. */
    public void requireStore() throws IOException {
        if (Files.exists(layout.storeCreated()) && !layout.hasStore()) {
            throw new IOException(
                    "the cluster exists, but its store %s is missing or empty: %s"
                            .formatted(
                                    layout.directory().resolve("state"),
                                    Files.exists(layout.controlPlane())
                                            ? "run kaptan reset --force and join the other control"
                                                    + " plane nodes again, or restore a backup"
                                            : "run kaptan snapshot load NAME or kaptan restore"
                                                    + " FILE, or kaptan reset to start over"));
        }
    }
}
