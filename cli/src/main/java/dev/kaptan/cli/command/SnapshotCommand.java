package dev.kaptan.cli.command;

import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.datadir.DataDirectoryMarker;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.store.Snapshots;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * Manages the snapshots of a stopped cluster. A running cluster saves and loads snapshots itself.
 */
@Command(name = "snapshot", description = "Save and load named snapshots of a stopped cluster")
public final class SnapshotCommand implements Callable<Integer> {

    enum Action {
        SAVE,
        LOAD,
        LIST,
        DELETE
    }

    @Parameters(index = "0", paramLabel = "save|load|list|delete")
    private Action action = Action.LIST;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME")
    private @Nullable String name;

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Override
    public Integer call() throws IOException {
        if (!DataDirectoryMarker.claimExisting(dataDirectory)) {
            throw new IllegalArgumentException(
                    "there is no cluster in " + dataDirectory + ": run ./kaptan up to create one");
        }
        var snapshots = new Snapshots(dataDirectory.toAbsolutePath().normalize());
        System.out.println(
                switch (action) {
                    case LIST -> snapshots.list();
                    case DELETE -> snapshots.delete(name());
                    case SAVE -> snapshots.save(name());
                    case LOAD -> load(snapshots);
                });
        return 0;
    }

    private String load(Snapshots snapshots) throws IOException {
        ControlPlaneConfig.requireSingleNode(dataDirectory, "cannot load a snapshot");
        try (var held = DataDirectory.open(dataDirectory)) {
            return snapshots.load(name(), snapshots.stoppedStoreRevision());
        }
    }

    private String name() {
        if (name == null) {
            throw new IllegalArgumentException("specify a snapshot name");
        }
        return name;
    }
}
