package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.supervisor.ClusterPauser;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Resumes a paused cluster. */
@Command(name = "resume", description = "Resume a paused cluster.", footer = "  kaptan resume")
@ClusterAccess(ClusterAccess.Need.NODES)
public final class ResumeCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        new ClusterPauser(selector.cluster()).resume(System.out);
        return 0;
    }
}
