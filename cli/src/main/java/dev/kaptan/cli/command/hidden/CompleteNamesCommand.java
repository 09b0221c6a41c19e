package dev.kaptan.cli.command.hidden;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Prints the names of clusters or snapshots, one per line, for the shell completion scripts. */
@Command(name = "complete-names", hidden = true)
public final class CompleteNamesCommand implements Callable<Integer> {

    enum Kind {
        CLUSTERS,
        SNAPSHOTS
    }

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Parameters private Kind kind = Kind.CLUSTERS;

    @Override
    public Integer call() throws IOException {
        var installation = Installation.current();
        var names =
                switch (kind) {
                    case CLUSTERS ->
                            installation.dataDirectories().stream()
                                    .map(installation::nameOf)
                                    .toList();
                    case SNAPSHOTS ->
                            new StoreSnapshotRepository(selector.cluster().directory()).names();
                };
        names.forEach(System.out::println);
        return 0;
    }
}
