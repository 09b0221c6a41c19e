package dev.kaptan.cli.command.use;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.run.UiLoginLinkFactory;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Prints a link to the cluster's web UI. */
@Command(
        name = "ui",
        description = {
            "Print a link that logs you in to the web UI.",
            "The link works once, within 15 minutes."
        },
        footer = "  kaptan ui")
@ClusterAccess(ClusterAccess.Need.OWN_FILES)
public final class UiCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        cluster.requireRunning();
        System.out.println(
                UiLoginLinkFactory.create(cluster.require(cluster.layout().kubeconfig())));
        return 0;
    }
}
