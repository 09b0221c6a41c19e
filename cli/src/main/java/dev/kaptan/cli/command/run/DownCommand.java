package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterPlace;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Stops a cluster and its Pods, and keeps its data. */
@Command(
        name = "down",
        description = {
            "Stop a cluster and its Pods, and keep its data.",
            "Each Pod gets its preStop hooks and its grace period, of at most 10 minutes. The next"
                    + " start restarts them, as after a reboot."
        },
        footer = {"  kaptan down", "  kaptan down --name staging"})
@ClusterAccess(ClusterAccess.Need.STOP)
public final class DownCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--keep-pods",
            description =
                    "Leave the Pods running for the next start. Their logs are not rotated until"
                            + " then")
    private boolean keepPods;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return ClusterPlace.of(selector.cluster()).stop(keepPods);
    }
}
