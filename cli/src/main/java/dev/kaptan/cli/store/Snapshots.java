package dev.kaptan.cli.store;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.config.ServiceNetwork;
import dev.kaptan.cli.config.StoreMember;
import dev.kaptan.cli.config.StoreMembersFile;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.output.TextTable;
import dev.kaptan.cli.pki.EncryptionKeyFile;
import dev.kaptan.cli.supervisor.HeapLimit;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredMember;
import dev.kaptan.state.restore.StagedDirectories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * States of a cluster's store by name, in {@code snapshots} of its data directory. Beside each lie
 * the keys that its Secrets are encrypted with, so that it can be loaded after these were dropped.
 */
public record Snapshots(Path dataDirectory) {

    private static final String NAME = "[A-Za-z0-9][-A-Za-z0-9_.]{0,62}";
    private static final String STATE = "state";
    private static final String KEYS = "encryption.yaml";

    /** Room for what is written between the look at the revision and the stop of the store. */
    private static final long MARGIN = 1_000_000;

    /** A snapshot up to this size fits into every heap. */
    private static final long SMALL = 76L << 20;

    private Path root() {
        return dataDirectory.resolve("snapshots");
    }

    /**
     * @throws IllegalArgumentException for a name that no snapshot can have
     */
    private Path place(String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "'%s' is no name for a snapshot: use letters, digits, '-', '_' and '.'"
                            .formatted(name));
        }
        return root().resolve(name);
    }

    private EncryptionKeyFile keys() {
        return new EncryptionKeyFile(dataDirectory.resolve("pki").resolve(KEYS));
    }

    /** Takes a state. */
    interface BackupSource {
        BackupFile.Summary take(Path file) throws IOException;
    }

    /** Saves the state of a running store; a snapshot of that name is replaced. */
    public String save(String name, StoreClient store) throws IOException {
        return save(name, file -> StoreBackup.take(store, file));
    }

    /** Saves that of a stopped cluster. */
    public String save(String name) throws IOException {
        var member = new MemberDataDirectory(dataDirectory.resolve(StoreMember.directory(0)));
        return save(name, file -> StoreBackup.take(member, file));
    }

    private String save(String name, BackupSource source) throws IOException {
        var place = place(name);
        var unfinished = root().resolve("." + name + ".new");
        var replaced = root().resolve("." + name + ".old");
        FileTrees.delete(unfinished);
        Files.createDirectories(unfinished);
        var summary = source.take(unfinished.resolve(STATE));
        if (Files.exists(keys().path())) { // after the state, which may need a key of just now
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
     * @throws IllegalArgumentException if there is no snapshot of that name
     */
    private Path state(String name) throws IOException {
        var state = place(name).resolve(STATE);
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
     * Checks that a running cluster can load a snapshot, before it stops for it.
     *
     * @throws IOException if the snapshot is damaged
     * @throws IllegalArgumentException if there is none of that name, or the process has too little
     *     memory for it
     */
    public void verify(String name) throws IOException {
        var state = state(name);
        long size = Files.size(state);
        if (size > SMALL && HeapLimit.neededFor(size) > Runtime.getRuntime().maxMemory()) {
            throw new IllegalArgumentException(
                    ("%s is larger than what this cluster has memory for: ./kaptan down, load it,"
                                    + " and ./kaptan up, which takes more")
                            .formatted(name));
        }
        new BackupFile(state).verify();
    }

    private MvccStore read(String name) throws IOException {
        var state = state(name);
        var store = new BackupFile(state).read();
        var network = ServiceNetwork.of(store.view().value(ServiceNetwork.API_KEY));
        var now = ServiceCidrAllocator.of(dataDirectory).written();
        if (network != null && now != null && !network.equals(now)) {
            throw new IllegalArgumentException(
                    "%s is of a time when Services had other addresses: ./kaptan restore %s --force"
                            .formatted(name, state));
        }
        return store;
    }

    /**
     * Puts a snapshot in the place of the store, whose members must not run. What was there stays
     * beside until the next time.
     *
     * @param revision that the store of before has reached: the new one goes on behind it, however
     *     often the same snapshot is loaded, so that no version of an object is ever used twice
     */
    public String load(String name, long revision) throws IOException {
        var snapshot = read(name);
        var staged = new StagedDirectories(dataDirectory, DataDirectoryLayout.STORES);
        staged.finish();
        bringKeys(name, snapshot);
        var leap = Math.max(0, revision - snapshot.revision()) + MARGIN;
        var member = RestoredMember.of(snapshot, leap, "kaptan-" + UUID.randomUUID());
        var size = new StoreMembersFile(dataDirectory);
        var directories = StoreMember.directories(size.members());
        for (var directory : directories) {
            member.write(staged.stage(directory));
        }
        staged.commit(directories);
        return "Loaded %s: %d keys.".formatted(name, snapshot.view().keyCount());
    }

    /**
     * Keys that were dropped since come back; those of now stay, for the state that is replaced.
     */
    private void bringKeys(String name, MvccStore snapshot) throws IOException {
        var saved = place(name).resolve(KEYS);
        if (Files.exists(saved)) {
            var then = Files.readString(saved);
            var needed = BackupEncryptionKeys.of(snapshot.view());
            keys().change(now -> EncryptionConfigEditor.withKeysOf(now, then, needed), List.of());
        }
    }

    /** The revision of a stopped cluster's store; 0 where there is none. */
    public long stoppedAt() throws IOException {
        var directory = dataDirectory.resolve(StoreMember.directory(0));
        return new StoreMembersFile(dataDirectory).recorded() == 0 || !Files.exists(directory)
                ? 0
                : new MemberDataDirectory(directory).read().revision();
    }

    List<String> names() throws IOException {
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

    /** A table for people. */
    public String list() throws IOException {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("NAME", "SAVED", "SIZE"));
        for (var name : names()) {
            var state = place(name).resolve(STATE);
            var saved =
                    Files.getLastModifiedTime(state).toInstant().truncatedTo(ChronoUnit.SECONDS);
            rows.add(List.of(name, saved.toString(), Files.size(state) / 1024 + " KiB"));
        }
        return rows.size() == 1 ? "There are no snapshots." : String.join("\n", TextTable.of(rows));
    }

    public String delete(String name) throws IOException {
        if (!Files.exists(place(name))) {
            throw new IllegalArgumentException("there is no snapshot " + name);
        }
        FileTrees.delete(place(name));
        return "Deleted " + name + ".";
    }
}
