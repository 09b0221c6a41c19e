package dev.kaptan.cli.command;

import dev.kaptan.cli.lifecycle.ClusterHandle;
import dev.kaptan.cli.lifecycle.ClusterSelectionOptions;
import dev.kaptan.cli.lifecycle.ClusterStopper;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Stops a cluster and keeps its data and containers. */
@Command(
        name = "down",
        description = {
            "Stop a cluster and keep its data.",
            "Its containers keep running, and the next start adopts them."
        },
        footer = {"  kaptan down", "  kaptan down --name staging"})
final class DownCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        boolean stopped = new ClusterStopper(cluster).stop(System.out::println);
        System.out.println(stopped ? stoppedMessage(cluster) : "Kaptan is not running.");
        return 0;
    }

    private static String stoppedMessage(ClusterHandle cluster) {
        return cluster.isSimulated()
                ? "Kaptan has stopped."
                : "Kaptan has stopped. Its containers keep running until the next start adopts them; %s removes them."
                        .formatted(cluster.command("reset"));
    }
}
