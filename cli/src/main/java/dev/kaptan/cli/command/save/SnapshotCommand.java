package dev.kaptan.cli.command.save;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.options.PassphraseOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterSnapshots;
import dev.kaptan.standalone.platform.Platform;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Saves and loads named snapshots of a cluster. For a running cluster, it delegates to the
 * cluster's process.
 */
@Command(
        name = "snapshot",
        description = {
            "Save and load named states of a cluster: its objects and its volumes.",
            "A snapshot can be loaded any number of times, whether the cluster is running or not.",
            "A load keeps the state that it replaces as the snapshot replaced-N.",
            "Export writes the current state to a file, from which kaptan up --from starts clones."
        },
        footer = {
            "  kaptan snapshot save clean",
            "  kaptan snapshot load clean",
            "  kaptan snapshot list",
            "  kaptan snapshot delete --replaced",
            "  kaptan snapshot export prepared.kaptan --images"
        })
@ClusterAccess(ClusterAccess.Need.NODES)
public final class SnapshotCommand implements Callable<Integer> {

    enum Action {
        SAVE,
        LOAD,
        LIST,
        DELETE,
        EXPORT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "save|load|list|delete|export",
            description = "What to do")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name of the snapshot, or the file to export to")
    private String name = "";

    @Option(names = "--without-volumes", description = "Save only the objects, and pause no Pod")
    private boolean withoutVolumes;

    @Option(names = "--discard", description = "Load, and delete the state that this replaces")
    private boolean discard;

    @Option(
            names = "--replaced",
            description = "Delete all states that loads and restores have replaced")
    private boolean replaced;

    @Option(names = "--images", description = "Also export the images that the objects name")
    private boolean images;

    @Option(names = "--no-passphrase", description = "Export the Secrets unencrypted")
    private boolean noPassphrase;

    @Mixin private PassphraseOptions passphrase = new PassphraseOptions();

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {

        if (discard && action != Action.LOAD) {
            throw new UserException("--discard applies only to load");
        }
        if (replaced && (action != Action.DELETE || !name.isEmpty())) {
            throw new UserException("--replaced applies only to delete, in place of a name");
        }
        if (action != Action.LIST && name.isEmpty() && !replaced) {
            throw new UserException(
                    isExport()
                            ? "specify a file: kaptan snapshot export FILE"
                            : "specify a name: kaptan snapshot " + action + " NAME");
        }
        if (!isExport() && (images || noPassphrase || passphrase.hasFile())) {
            throw new UserException("--images and the passphrase apply only to export");
        }
        var snapshots = new ClusterSnapshots(selector.cluster());
        try (var _ = Platform.current().createPrivateFiles()) {
            System.out.println(
                    switch (action) {
                        case LIST -> snapshots.list();
                        case DELETE ->
                                replaced ? snapshots.deleteReplaced() : snapshots.delete(name);
                        case SAVE -> snapshots.save(name, !withoutVolumes);
                        case LOAD -> snapshots.load(name, discard);
                        case EXPORT ->
                                snapshots.export(
                                        Path.of(name),
                                        this::readPassphrase,
                                        images,
                                        !withoutVolumes);
                    });
        }
        return 0;
    }

    public boolean isExport() {
        return action == Action.EXPORT;
    }

    /** Returns null if the user has declined one. */
    public @Nullable String readPassphrase() throws IOException {
        if (noPassphrase && passphrase.hasFile()) {
            throw new UserException("--no-passphrase and --passphrase-file are mutually exclusive");
        }
        return noPassphrase
                ? null
                : passphrase.read(true, ", or leave them readable with --no-passphrase");
    }
}
