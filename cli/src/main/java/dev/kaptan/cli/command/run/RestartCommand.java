package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterFileOption;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.cli.options.StartOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterPlace;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Stops and starts a cluster or a joined node while its Pods keep running. */
@Command(
        name = "restart",
        description = {
            "Restart a cluster or a joined node while its Pods keep running.",
            "Use it after an upgrade, or to change options. It takes the options of up."
                    + " Control plane nodes wait for each other."
        },
        footer = {"  kaptan restart", "  kaptan restart --nodes 3"},
        modelTransformer = ConfigFlags.class)
@ClusterAccess(ClusterAccess.Need.START)
public final class RestartCommand implements Callable<Integer> {

    @Mixin private StartOptions options = new StartOptions();

    @SuppressWarnings("UnusedVariable")
    @Mixin
    private ClusterFileOption file = new ClusterFileOption();

    @Option(
            names = "--force",
            description =
                    "Restart even if the store loses its quorum or the versions of the nodes do not"
                            + " fit")
    private boolean force;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var request = options.request();
        request.check();
        return options.complete(
                request, ClusterPlace.of(request.cluster()).restart(request, force));
    }
}
