package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterRemover;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Stops a cluster and removes its containers, network rules and files, and nothing else. */
@Command(
        name = "reset",
        description = {
            "Stop a cluster and delete its data and its containers.",
            "Files that Kaptan did not create are kept."
        },
        footer = {"  kaptan reset", "  kaptan reset --name staging"})
@ClusterAccess(ClusterAccess.Need.REMOVE)
public final class ResetCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--force",
            description =
                    "Go on if the other control plane nodes, or the engine of the cluster's"
                            + " container, are permanently gone")
    private boolean force;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterRemover.remove(selector.cluster(), force);
        return 0;
    }
}
