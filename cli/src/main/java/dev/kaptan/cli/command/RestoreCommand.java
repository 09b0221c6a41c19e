package dev.kaptan.cli.command;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.cluster.LeftoverServiceRules;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.config.ServiceNetwork;
import dev.kaptan.cli.config.StoreMember;
import dev.kaptan.cli.config.StoreMembersFile;
import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.pki.EncryptionKeyFile;
import dev.kaptan.cli.store.BackupEncryptionKeys;
import dev.kaptan.cli.store.Snapshots;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.restore.RestoredMember;
import dev.kaptan.state.restore.StagedDirectories;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * Makes the store of a stopped cluster, or the data directory of one member, from a backup. The
 * members of before cannot join what is made.
 */
@Command(name = "restore", description = "Makes the store of a stopped cluster from a backup")
public final class RestoreCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE")
    private Path file = Path.of("");

    @Option(names = "--data-dir", description = "Of a standalone cluster")
    private @Nullable Path dataDirectory;

    @Option(
            names = "--member-dir",
            description = "Of one member that runs as a process; every member gets its own")
    private @Nullable Path memberDirectory;

    @Option(
            names = "--cluster-token",
            description = "Of the new cluster, the same for all its members; by default a new one")
    private @Nullable String token;

    @Option(
            names = "--bump-revision",
            defaultValue = "" + RestoredMember.USUAL_LEAP,
            description = "How far the revision jumps ahead of the backup's")
    private long bump;

    @Option(names = "--force", description = "Replace a store that is there; it is kept beside")
    private boolean force;

    @Option(
            names = "--alone",
            description = "The other machines of the control plane are gone for good, or reset")
    private boolean alone;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (bump < 0) {
            throw new IllegalArgumentException("--bump-revision must not be negative: " + bump);
        }
        if (memberDirectory != null) {
            restoreMember(memberDirectory.toAbsolutePath().normalize());
        } else if (dataDirectory != null) {
            restoreCluster(dataDirectory.toAbsolutePath().normalize());
        } else {
            throw new IllegalArgumentException("restore where? Give --data-dir or --member-dir");
        }
        return 0;
    }

    private void restoreCluster(Path directory) throws IOException, InterruptedException {
        try (var held = DataDirectory.open(directory)) {
            if (!alone) {
                ControlPlaneConfig.refuse(
                        held.path(),
                        "a restore would begin a second cluster, which --alone allows where this"
                                + " machine is the only one left");
            }
            var name = token == null ? "kaptan-" + UUID.randomUUID() : token;
            var size = new StoreMembersFile(held.path());
            int members = size.members();
            long reached = reached(held.path());
            var restored = restore(held.path(), StoreMember.directories(members), name, reached);
            keepServices(
                    held.path(),
                    ServiceNetwork.of(restored.store().view().value(ServiceNetwork.API_KEY)));
            size.record(members);
            var plane = ControlPlaneConfig.read(held.path());
            if (plane != null) {
                plane.alone(name).write(held.path());
            }
            nameMissingKeys(held.path(), BackupEncryptionKeys.of(restored.store().view()));
            System.out.println("./kaptan up starts the cluster on it.");
        }
    }

    /** The revision of the store that is replaced; 0 where there is none that can be read. */
    private static long reached(Path directory) {
        try {
            return new Snapshots(directory).stoppedAt();
        } catch (IOException | RuntimeException damaged) {
            return 0;
        }
    }

    /** Services keep the addresses that the backup has. */
    private static void keepServices(Path directory, @Nullable ServiceNetwork network)
            throws IOException, InterruptedException {
        var choice = ServiceCidrAllocator.of(directory);
        if (network != null && !network.equals(choice.written())) {
            var ranges = choice.release();
            if (!ranges.isEmpty()) {
                new LeftoverServiceRules(directory, ranges).remove(EngineSelector.of(directory, null));
            }
            choice.keep(network);
        }
    }

    private static void nameMissingKeys(Path directory, Set<String> needed) throws IOException {
        var file = new EncryptionKeyFile(directory.resolve("pki/encryption.yaml"));
        if (Files.exists(file.path())) {
            needed.removeAll(EncryptionConfigEditor.in(file.text()));
        }
        if (!needed.isEmpty()) {
            System.out.printf(
                    "Its Secrets need the keys %s, which %s lacks: put the file of the backed up"
                            + " cluster there before the start.%n",
                    needed, file.path());
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        return DataDirectoryLayout.children(directory).isEmpty();
    }

    private void restoreMember(Path directory) throws IOException {
        if (token == null) {
            throw new IllegalArgumentException(
                    "--member-dir needs --cluster-token: a new name, the same for all members");
        }
        var parent = directory.getParent();
        if (parent == null) {
            throw new IllegalArgumentException("--member-dir cannot be the root: " + directory);
        }
        if (!isEmpty(directory)
                && !Files.exists(directory.resolve("cluster-token"))
                && !Files.exists(directory.resolve("lock"))) {
            throw new IllegalArgumentException(
                    directory
                            + " is not empty and holds no store: choose a new or empty"
                            + " --member-dir");
        }
        Files.createDirectories(parent);
        restore(parent, List.of(directory.getFileName().toString()), token, 0);
    }

    /**
     * @param reached a revision that is not to be used again: a backup may be restored twice
     */
    private RestoredMember restore(Path parent, List<String> names, String newToken, long reached)
            throws IOException {
        var staged = new StagedDirectories(parent, names);
        staged.finish();
        for (var name : names) {
            if (!force && !isEmpty(parent.resolve(name))) {
                throw new IllegalArgumentException(
                        parent.resolve(name)
                                + " holds a store: --force replaces it and keeps it as "
                                + name
                                + ".replaced");
            }
        }
        var backup = new BackupFile(file).read();
        long leap = bump == 0 ? 0 : Math.max(bump, reached + 1 - backup.revision());
        var member = RestoredMember.of(backup, leap, newToken);
        for (var name : names) {
            member.write(staged.stage(name));
        }
        staged.commit(names);
        System.out.printf(
                "Restored %d keys of revision %d; the store goes on at revision %d as cluster"
                        + " %s.%n",
                member.store().view().keyCount(),
                backup.revision(),
                member.store().revision(),
                newToken);
        return member;
    }
}
