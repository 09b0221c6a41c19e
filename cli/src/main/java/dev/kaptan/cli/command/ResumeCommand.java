package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterPauser;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Resumes a paused cluster. */
@Command(name = "resume", description = "Resume a paused cluster.", footer = "  kaptan resume")
final class ResumeCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        resume(selector.cluster());
        return 0;
    }

    static void resume(ClusterHandle cluster) throws IOException, InterruptedException {
        System.out.println(
                new ClusterPauser(cluster).resume()
                        ? "Kaptan has resumed."
                        : "Kaptan is not paused.");
    }
}
