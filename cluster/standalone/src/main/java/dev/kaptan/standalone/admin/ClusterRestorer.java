package dev.kaptan.standalone.admin;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;
import dev.kaptan.standalone.snapshot.NewClusterIdentity;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SealedKeys;
import dev.kaptan.standalone.snapshot.SnapshotRestorer;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.state.restore.AtomicDirectoryReplacer;
import dev.kaptan.state.restore.RestoredClusterState;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Restores a store from a backup. The previous members cannot join the restored store.
 *
 * @param token names the new cluster; null generates one
 * @param bump what is added to the backup's revision
 * @param force whether to replace an existing store
 * @param withKeys whether to restore the keys that the backup holds
 */
public record ClusterRestorer(
        Path file, @Nullable String token, long bump, boolean force, boolean withKeys) {
    /**
     * Restores a stopped cluster, or creates one.
     *
     * @param alone whether the other control plane nodes are gone
     */
    public void restoreCluster(
            ClusterHandle cluster,
            IOSupplier<String> passphrase,
            boolean shareVolumes,
            boolean alone)
            throws IOException, InterruptedException {
        cluster.requireStopped();
        DataDirectoryMarker.claimExisting(cluster.directory());
        if (SealedKeys.isFile(file)) {
            var keys = keysIn(SealedKeys.read(Files.newInputStream(file)), passphrase);
            try (var held = DataDirectory.open(cluster.directory())) {
                keys.writeToCluster(held.path());
            }
            return;
        }
        var saved = SavedCluster.read(file);
        saved.unlock(passphrase);
        boolean copy = NewClusterIdentity.isCopy(saved.identity(""), cluster.directory());
        if (copy && !shareVolumes) {
            saved.requireOwnVolumes(cluster.directory());
        }
        var keys =
                withKeys
                        ? RestoredKeys.forCluster(saved, cluster.directory(), copy, passphrase)
                        : RestoredKeys.NONE;
        try (var held = DataDirectory.open(cluster.directory())) {
            if (!alone) {
                ControlPlaneConfig.requireSingleNode(
                        held.path(),
                        "a restore would create a second cluster; use --alone if this node is the"
                                + " only one left");
            }
            new VolumeData(held.path()).replacer().finish();
            int members = new StoreTopology(held.path()).members();
            requireReplaceable(held.path(), StoreMember.directories(members));
            restoreCluster(cluster, saved, keys, members);
        }
    }

    private static RestoredKeys keysIn(SealedKeys sealed, IOSupplier<String> passphrase)
            throws IOException {
        return new RestoredKeys(sealed.open(passphrase.get()));
    }

    /**
     * Adds the encryption keys of the backup to the configuration of gateways that run as separate
     * processes.
     */
    public void restoreEncryptionKeys(Path config, IOSupplier<String> passphrase)
            throws IOException {
        var sealed =
                SealedKeys.isFile(file)
                        ? SealedKeys.read(Files.newInputStream(file))
                        : SealedKeys.in(
                                SnapshotFile.isArchive(file) ? SnapshotFile.open(file) : null);
        if (sealed == null) {
            throw new UserException(file + " holds no keys");
        }
        keysIn(sealed, passphrase).writeEncryptionKeys(config);
    }

    private void restoreCluster(
            ClusterHandle cluster, SavedCluster saved, RestoredKeys keys, int members)
            throws IOException, InterruptedException {
        var directory = cluster.directory();
        var name = token == null ? "kaptan-" + UUID.randomUUID() : token;
        long revision = saved.store().revision();
        var needed = BackupEncryptionKeys.of(saved.store().view());
        var restorer = new SnapshotRestorer(directory);
        boolean isNew =
                !cluster.layout().hasStore()
                        && !Files.exists(cluster.layout().storeCreated())
                        && !cluster.hasSharedControlPlane();
        var origin = isNew ? adoptIdentity(cluster, saved) : checkIdentity(cluster, saved);
        keys.writeToCluster(directory);
        createKeysOfNewDirectory(directory, needed);

        var result =
                restorer.replace(
                        saved,
                        origin,
                        previous -> bump == 0 ? 0 : Math.max(bump, previous + 1 - revision),
                        name);
        report(result.state(), revision);
        if (result.volumes() > 0) {
            System.out.printf("Restored volumes: %d.%n", result.volumes());
        }
        result.notes().forEach(System.out::println);
        restoreServiceNetwork(directory, saved.services());
        new StoreTopology(directory).record(members);
        var plane = ControlPlaneConfig.read(directory);
        if (plane != null) {
            plane.asSingleMember(name).write(directory);
        }
        reportMissingKeys(directory, needed);
        if (result.replaced() != null) {
            System.out.println(
                    new StoreSnapshotRepository(directory).describeReplaced(result.replaced()));
        }
    }

    /** Runs before the store is written, so that a crash leaves none without its identity. */
    private static SnapshotManifest adoptIdentity(ClusterHandle cluster, SavedCluster saved)
            throws IOException, InterruptedException {
        var origin = new NewClusterIdentity(cluster.directory(), cluster.name()).adopt(saved);
        restoreServiceNetwork(cluster.directory(), saved.services());
        NewClusterIdentity.omittedOptions(origin, Set.of()).forEach(System.out::println);
        return origin;
    }

    private static SnapshotManifest checkIdentity(ClusterHandle cluster, SavedCluster saved)
            throws IOException {
        var origin = saved.identity(cluster.directory().toString());
        if (!Files.exists(cluster.layout().metadata()) && !cluster.hasSharedControlPlane()) {
            new NewClusterIdentity(cluster.directory(), cluster.name()).adoptNodeName(origin);
        }
        if (saved.hasKnownNodes()) {
            var restorer = new SnapshotRestorer(cluster.directory());
            restorer.requireSameNodes(origin);
            restorer.addMissingNodes(origin);
        }
        return origin;
    }

    /** A start creates no keys beside a store. An encryption key that is needed must be copied. */
    private static void createKeysOfNewDirectory(Path directory, Set<String> needed)
            throws IOException {
        if (!Files.exists(new DataDirectoryLayout(directory).caCertificate())) {
            for (var created :
                    new ClusterRootKeys(directory).createMissing(Instant.now(), needed.isEmpty())) {
                if (created.endsWith("pki/ca.key")) {
                    System.out.println(
                            "Created new certificate authorities, which reject earlier kubeconfigs."
                                + " To keep the old ones, copy pki/ from the backed-up cluster.");
                }
            }
        }
    }

    /** Adopts the backup's Service CIDR, if it is free, so that Services keep their IPs. */
    private static void restoreServiceNetwork(Path directory, @Nullable ServiceNetwork restored)
            throws IOException, InterruptedException {
        var choice = ServiceCidrAllocator.of(directory);
        var network = restored == null ? null : choice.chooseFor(restored);
        if (network != null && !network.equals(choice.saved())) {
            if (!network.equals(restored)) {
                System.out.printf(
                        "Another cluster on this host has the backup's Service CIDR, so the"
                                + " Services move to %s.%n",
                        network.services());
            }
            var ranges = choice.release();
            if (!ranges.isEmpty()) {
                new LeftoverServiceRulesCleaner(directory, ranges)
                        .remove(EngineSelector.forRemoval(directory, null));
            }
            choice.reserve(network);
        }
    }

    private static void reportMissingKeys(Path directory, Set<String> needed) throws IOException {
        var file = new EncryptionKeyFile(new DataDirectoryLayout(directory).encryptionConfig());
        if (Files.exists(file.path())) {
            needed.removeAll(EncryptionConfigEditor.keyNamesIn(file.text()));
        }
        if (!needed.isEmpty()) {
            System.out.printf(
                    "Its Secrets are encrypted with the keys %s, which are missing from %s: copy"
                            + " that file from the backed-up cluster before starting.%n",
                    needed, file.path());
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        return DataDirectoryLayout.children(directory).isEmpty();
    }

    /** Restores the data directory of one member that runs as a separate process. */
    public void restoreMember(Path directory) throws IOException {
        if (token == null) {
            throw new UserException(
                    "--member-dir requires --cluster-token: a new name, the same for all members");
        }
        var parent = directory.getParent();
        if (parent == null) {
            throw new UserException("--member-dir cannot be the root directory: " + directory);
        }
        if (!isEmpty(directory)
                && !Files.exists(directory.resolve("cluster-token"))
                && !Files.exists(directory.resolve("lock"))) {
            throw new UserException(
                    directory
                            + " is not empty and contains no store: choose a new or empty"
                            + " --member-dir");
        }
        var saved = SavedCluster.read(file);
        if (saved.isExport()) {
            throw new UserException(file + " is an export, which only a cluster can take");
        }
        if (saved.archive() != null && !saved.archive().trees().isEmpty()) {
            throw new UserException(
                    file
                            + " includes volumes, which a member cannot take: extract its store"
                            + " with tar -xf FILE state");
        }
        DurableFiles.createDirectories(parent);
        var names = List.of(directory.getFileName().toString());
        var staged = new AtomicDirectoryReplacer(parent, names, VolumeData::remove);
        staged.finish();
        requireReplaceable(parent, names);
        var backup = saved.store();
        var restored = RestoredClusterState.of(backup, bump, token);
        restored.write(staged.stage(names.getFirst()));
        staged.commit(names);
        report(restored, backup.revision());
        if (withKeys && SealedKeys.in(saved.archive()) != null) {
            System.out.printf(
                    "If the gateways have lost their keys, run: kaptan restore %s %s FILE%n",
                    file, BackupKeys.CONFIG_FLAG);
        }
    }

    private void requireReplaceable(Path parent, List<String> names) throws IOException {
        for (var name : names) {
            if (!force && !isEmpty(parent.resolve(name))) {
                throw new UserException(
                        parent.resolve(name)
                                + " already contains a store: use --force to replace it, and keep a"
                                + " copy");
            }
        }
    }

    private static void report(RestoredClusterState member, long backupRevision) {
        System.out.printf(
                "Restored %d keys from revision %d; the store continues at revision %d as cluster"
                        + " %s.%n",
                member.store().view().keyCount(),
                backupRevision,
                member.store().revision(),
                member.clusterToken());
    }
}
