package dev.kaptan.standalone.store;

import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.supervisor.HeapLimitCalculator;
import dev.kaptan.standalone.volumes.VolumeData;
import dev.kaptan.standalone.volumes.VolumeReconciler;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Named snapshots of a cluster's store and volumes, kept in {@code snapshots} in the data
 * directory. Each snapshot includes its encryption keys, so that it can still be loaded after a key
 * rotation.
 */
public record StoreSnapshotRepository(Path dataDirectory) {

    private static final Logger LOG = LoggerFactory.getLogger(StoreSnapshotRepository.class);

    private static final String NAME = "[A-Za-z0-9][-A-Za-z0-9_.]{0,62}";
    private static final String STATE = "state";
    private static final String KEYS = "encryption.yaml";

    /** Added to the store's last known revision, to cover writes made before the store stopped. */
    private static final long REVISION_MARGIN = 1_000_000;

    /** Snapshots up to this size are loaded without checking the heap size. */
    private static final long ALWAYS_FITS_BYTES = 76L << 20;

    private Path root() {
        return new DataDirectoryLayout(dataDirectory).snapshots();
    }

    private Path directory(String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid snapshot name: use letters, digits, '-', '_' and '.'"
                            .formatted(name));
        }
        var place = root().resolve(name);
        // A crash between the two renames of a save leaves only the previous snapshot.
        return Files.notExists(place) && Files.exists(replaced(name)) ? replaced(name) : place;
    }

    private Path replaced(String name) {
        return root().resolve("." + name + ".old");
    }

    private Path unfinished(String name) {
        return root().resolve("." + name + ".new");
    }

    private void remove(Path snapshot) throws IOException {
        if (VolumeData.isSavedIn(snapshot)) {
            SafeTreeRemover.remove(root(), snapshot.getFileName().toString());
        } else {
            FileTrees.delete(snapshot);
        }
    }

    private EncryptionKeyFile keys() {
        return new EncryptionKeyFile(new DataDirectoryLayout(dataDirectory).pki().resolve(KEYS));
    }

    /** Writes a backup of the store to a file. */
    interface BackupSource {
        BackupFile.Summary take(Path file) throws IOException;
    }

    /** Saves a snapshot of a running store, replacing any snapshot of that name. */
    public String save(String name, StoreClient store, boolean withVolumes) throws IOException {
        return save(name, withVolumes, file -> StoreBackup.take(store, file));
    }

    /** Saves a snapshot of a stopped cluster. */
    public String save(String name, boolean withVolumes) throws IOException {
        var member = new MemberDataDirectory(dataDirectory.resolve(StoreMember.directory(0)));
        return save(name, withVolumes, file -> StoreBackup.take(member, file));
    }

    private String save(String name, boolean withVolumes, BackupSource source) throws IOException {
        var previous = directory(name);
        var unfinished = unfinished(name);
        remove(unfinished);
        try {
            DurableFiles.createDirectories(unfinished);
            var summary = source.take(unfinished.resolve(STATE));
            if (withVolumes && VolumeData.isSupported()) {
                new VolumeData(dataDirectory).copyTo(unfinished);
            }
            // Copy the encryption keys after the backup, so that they include any key added
            // meanwhile.
            if (Files.exists(keys().path())) {
                DurableFiles.write(unfinished.resolve(KEYS), keys().text());
            }
            if (Files.exists(previous) && !previous.equals(replaced(name))) {
                remove(replaced(name));
                DurableFiles.rename(previous, replaced(name));
            }
            DurableFiles.rename(unfinished, root().resolve(name));
            remove(replaced(name));
            return "Saved %s: %d keys, %d KiB%s."
                    .formatted(
                            name,
                            summary.keys(),
                            summary.bytes() / 1024,
                            describeVolumes(directory(name)));
        } finally {
            remove(unfinished);
        }
    }

    private static String describeVolumes(Path snapshot) throws IOException {
        int count = VolumeData.count(snapshot);
        return count == 0 ? "" : ", and " + count + (count == 1 ? " volume" : " volumes");
    }

    /**
     * Returns the backup file of a snapshot.
     *
     * @throws IllegalArgumentException if there is no snapshot of that name
     */
    private Path state(String name) throws IOException {
        var state = directory(name).resolve(STATE);
        if (!Files.exists(state)) {
            var names = names();
            throw new IllegalArgumentException(
                    "there is no snapshot %s; there %s"
                            .formatted(
                                    name,
                                    names.isEmpty()
                                            ? "are none"
                                            : "is " + String.join(", ", names)));
        }
        return state;
    }

    /**
     * Checks that a snapshot can be loaded, so that the cluster is not stopped needlessly.
     *
     * @throws IOException if the snapshot is corrupt
     * @throws IllegalArgumentException if it does not exist, or the process has too little memory
     *     for it
     */
    public void verify(String name) throws IOException {
        var state = state(name);
        long size = Files.size(state);
        if (size > ALWAYS_FITS_BYTES
                && HeapLimitCalculator.neededFor(size) > Runtime.getRuntime().maxMemory()) {
            throw new IllegalArgumentException(
                    ("%s is too large for this cluster's memory: run kaptan down, load it, and"
                                    + " run kaptan up, which allocates more")
                            .formatted(name));
        }
        new BackupFile(state).verify();
    }

    private MvccStore read(String name) throws IOException {
        var state = state(name);
        var store = new BackupFile(state).read();
        var network = ServiceNetwork.read(store.view()::value);
        var now = ServiceCidrAllocator.of(dataDirectory).saved();
        if (network != null
                && now != null
                && !network.clusterIpRanges().equals(now.clusterIpRanges())) {
            throw new IllegalArgumentException(
                    "%s was saved with a different Service CIDR: run kaptan restore %s --force"
                            .formatted(name, state));
        }
        return store;
    }

    /**
     * Replaces the store and the volumes with a snapshot; all services must be stopped. The
     * previous store is kept until the next load.
     *
     * @param revision the previous store's revision; the new store continues above it, so that no
     *     resourceVersion is reused
     */
    public String load(String name, long revision) throws IOException {
        var snapshot = read(name);
        var volumes = new VolumeData(dataDirectory);
        var staged = volumes.replacer();
        staged.finish();
        restoreKeys(name, snapshot);
        var saved = VolumeData.isSavedIn(directory(name)) ? directory(name) : null;
        var reconciler = new VolumeReconciler(dataDirectory, snapshot, saved);
        var revisionBump = Math.max(0, revision - snapshot.revision()) + REVISION_MARGIN;
        var member = RestoredClusterState.of(snapshot, revisionBump, "kaptan-" + UUID.randomUUID());
        var names =
                new ArrayList<>(
                        StoreMember.directories(new StoreTopology(dataDirectory).members()));
        try {
            for (var directory : names) {
                member.write(staged.stage(directory));
            }
            if (saved != null) {
                names.addAll(volumes.stage(saved));
            }
            staged.commit(names);
        } finally {
            volumes.replacer().finish();
        }
        if (saved != null) {
            volumes.discardReplaced();
        }
        var lines = new ArrayList<>(reconciler.reconcile());
        lines.addFirst(
                "Loaded %s: %d keys%s."
                        .formatted(
                                name,
                                snapshot.view().keyCount(),
                                describeVolumes(directory(name))));
        return String.join("\n", lines);
    }

    /**
     * Like {@link #load(String, long)}, on a stopped cluster, whose store may be damaged or lost.
     */
    public String load(String name) throws IOException {
        long revision = stoppedStoreRevision();
        return load(
                name,
                revision > 0
                        ? revision
                        : read(name).revision() + RestoredClusterState.DEFAULT_REVISION_BUMP);
    }

    /**
     * Adds the encryption keys that the snapshot needs to the current configuration, if they are
     * missing.
     */
    private void restoreKeys(String name, MvccStore snapshot) throws IOException {
        var saved = directory(name).resolve(KEYS);
        if (Files.exists(saved) && keys().path().toFile().length() == 0) {
            DurableFiles.write(keys().path(), Files.readString(saved));
        } else if (Files.exists(saved)) {
            var then = Files.readString(saved);
            var needed = BackupEncryptionKeys.of(snapshot.view());
            keys().change(now -> EncryptionConfigEditor.withKeysOf(now, then, needed), List.of());
        }
    }

    /** Returns the revision of a stopped cluster's store, or 0 if no member's data is readable. */
    public long stoppedStoreRevision() {
        for (var name : DataDirectoryLayout.STORES) {
            var directory = dataDirectory.resolve(name);
            try {
                if (Files.exists(directory)) {
                    return new MemberDataDirectory(directory).read().revision();
                }
            } catch (IOException | RuntimeException damaged) {
                // Recovery must not depend on the data that it replaces.
                LOG.debug("cannot read the revision in {}", directory, damaged);
            }
        }
        return 0;
    }

    public List<String> names() throws IOException {
        if (!Files.isDirectory(root())) {
            return List.of();
        }
        try (var children = Files.list(root())) {
            return children.filter(child -> Files.exists(child.resolve(STATE)))
                    .map(child -> child.getFileName().toString())
                    .map(name -> name.replaceFirst("^\\.(.*)\\.old$", "$1"))
                    .filter(name -> !name.startsWith("."))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    /** Formats the snapshots as a table. */
    public String list() throws IOException {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("NAME", "SAVED", "SIZE", "VOLUMES"));
        for (var name : names()) {
            var state = directory(name).resolve(STATE);
            var saved =
                    Files.getLastModifiedTime(state).toInstant().truncatedTo(ChronoUnit.SECONDS);
            rows.add(
                    List.of(
                            name,
                            saved.toString(),
                            Files.size(state) / 1024 + " KiB",
                            Integer.toString(VolumeData.count(directory(name)))));
        }
        return rows.size() == 1 ? "There are no snapshots." : String.join("\n", TextTable.of(rows));
    }

    public String delete(String name) throws IOException {
        if (!Files.exists(directory(name))) {
            throw new IllegalArgumentException("there is no snapshot " + name);
        }
        // Rename it first, so that a crash cannot leave a snapshot with a part of its volumes.
        remove(unfinished(name));
        if (!directory(name).equals(replaced(name))) {
            remove(replaced(name));
        }
        DurableFiles.rename(directory(name), unfinished(name));
        remove(unfinished(name));
        return "Deleted " + name + ".";
    }
}
