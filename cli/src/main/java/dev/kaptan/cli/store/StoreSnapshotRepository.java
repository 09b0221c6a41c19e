package dev.kaptan.cli.store;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.config.ServiceNetwork;
import dev.kaptan.cli.config.StoreMember;
import dev.kaptan.cli.config.StoreTopology;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.output.TextTable;
import dev.kaptan.cli.pki.EncryptionKeyFile;
import dev.kaptan.cli.supervisor.HeapLimitCalculator;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.AtomicDirectoryReplacer;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Named snapshots of a cluster's store, kept in {@code snapshots} in the data directory. Each
 * snapshot includes its encryption keys, so that it can still be loaded after a key rotation.
 */
public record StoreSnapshotRepository(Path dataDirectory) {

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
        return root().resolve(name);
    }

    private EncryptionKeyFile keys() {
        return new EncryptionKeyFile(new DataDirectoryLayout(dataDirectory).pki().resolve(KEYS));
    }

    /** Writes a backup of the store to a file. */
    interface BackupSource {
        BackupFile.Summary take(Path file) throws IOException;
    }

    /** Saves a snapshot of a running store, replacing any snapshot of that name. */
    public String save(String name, StoreClient store) throws IOException {
        return save(name, file -> StoreBackup.take(store, file));
    }

    /** Saves a snapshot of a stopped cluster. */
    public String save(String name) throws IOException {
        var member = new MemberDataDirectory(dataDirectory.resolve(StoreMember.directory(0)));
        return save(name, file -> StoreBackup.take(member, file));
    }

    private String save(String name, BackupSource source) throws IOException {
        var place = directory(name);
        var unfinished = root().resolve("." + name + ".new");
        var replaced = root().resolve("." + name + ".old");
        FileTrees.delete(unfinished);
        Files.createDirectories(unfinished);
        var summary = source.take(unfinished.resolve(STATE));
        // Copy the encryption keys after the backup, so that they include any key added meanwhile.
        if (Files.exists(keys().path())) {
            Files.copy(keys().path(), unfinished.resolve(KEYS), StandardCopyOption.COPY_ATTRIBUTES);
        }
        if (Files.exists(place)) {
            FileTrees.delete(replaced);
            Files.move(place, replaced, StandardCopyOption.ATOMIC_MOVE);
        }
        Files.move(unfinished, place, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.delete(replaced);
        return "Saved %s: %d keys, %d KiB.".formatted(name, summary.keys(), summary.bytes() / 1024);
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
        if (network != null && now != null && !network.equals(now)) {
            throw new IllegalArgumentException(
                    "%s was saved with a different Service CIDR: run kaptan restore %s --force"
                            .formatted(name, state));
        }
        return store;
    }

    /**
     * Replaces the store with a snapshot; the members must be stopped. The previous store is kept
     * until the next load.
     *
     * @param revision the previous store's revision; the new store continues above it, so that no
     *     resourceVersion is reused
     */
    public String load(String name, long revision) throws IOException {
        var snapshot = read(name);
        var staged = new AtomicDirectoryReplacer(dataDirectory, DataDirectoryLayout.STORES);
        staged.finish();
        restoreKeys(name, snapshot);
        var revisionBump = Math.max(0, revision - snapshot.revision()) + REVISION_MARGIN;
        var member = RestoredClusterState.of(snapshot, revisionBump, "kaptan-" + UUID.randomUUID());
        var topology = new StoreTopology(dataDirectory);
        var directories = StoreMember.directories(topology.members());
        for (var directory : directories) {
            member.write(staged.stage(directory));
        }
        staged.commit(directories);
        return "Loaded %s: %d keys.".formatted(name, snapshot.view().keyCount());
    }

    /**
     * Adds the encryption keys that the snapshot needs to the current configuration, if they are
     * missing.
     */
    private void restoreKeys(String name, MvccStore snapshot) throws IOException {
        var saved = directory(name).resolve(KEYS);
        if (Files.exists(saved)) {
            var then = Files.readString(saved);
            var needed = BackupEncryptionKeys.of(snapshot.view());
            keys().change(now -> EncryptionConfigEditor.withKeysOf(now, then, needed), List.of());
        }
    }

    /** Returns the revision of a stopped cluster's store, or 0 if there is no store. */
    public long stoppedStoreRevision() throws IOException {
        var directory = dataDirectory.resolve(StoreMember.directory(0));
        return new StoreTopology(dataDirectory).recorded() == 0 || !Files.exists(directory)
                ? 0
                : new MemberDataDirectory(directory).read().revision();
    }

    public List<String> names() throws IOException {
        if (!Files.isDirectory(root())) {
            return List.of();
        }
        try (var children = Files.list(root())) {
            return children.filter(child -> Files.exists(child.resolve(STATE)))
                    .map(child -> child.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    /** Formats the snapshots as a table. */
    public String list() throws IOException {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("NAME", "SAVED", "SIZE"));
        for (var name : names()) {
            var state = directory(name).resolve(STATE);
            var saved =
                    Files.getLastModifiedTime(state).toInstant().truncatedTo(ChronoUnit.SECONDS);
            rows.add(List.of(name, saved.toString(), Files.size(state) / 1024 + " KiB"));
        }
        return rows.size() == 1 ? "There are no snapshots." : String.join("\n", TextTable.of(rows));
    }

    public String delete(String name) throws IOException {
        if (!Files.exists(directory(name))) {
            throw new IllegalArgumentException("there is no snapshot " + name);
        }
        FileTrees.delete(directory(name));
        return "Deleted " + name + ".";
    }
}
