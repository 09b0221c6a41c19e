package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.supervisor.ClusterPauser;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Suspends a cluster and its containers. */
@Command(
        name = "pause",
        description = "Suspend a cluster and its containers, so that they use no CPU.",
        footer = {"  kaptan pause", "  kaptan resume"})
@ClusterAccess(ClusterAccess.Need.NODES)
public final class PauseCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        System.out.printf(
                "Kaptan is %s: %s resumes it.%n",
                new ClusterPauser(cluster).pause() ? "paused" : "already paused",
                cluster.command("resume"));
        return 0;
    }
}
