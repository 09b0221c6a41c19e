package dev.kaptan.cli.command.use;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.UserKubeconfig;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Prints a cluster's admin kubeconfig, or merges it into the user's kubeconfig. */
@Command(
        name = "kubeconfig",
        description = "Print the admin kubeconfig, or add it to your own.",
        footer = {
            "  kaptan kubeconfig --merge",
            "  (umask 077 && kaptan kubeconfig > ~/kaptan.kubeconfig)"
        })
public final class KubeconfigCommand implements Callable<Integer> {

    @Option(
            names = "--merge",
            description =
                    "Add the cluster to $KUBECONFIG or ~/.kube/config and select its context; reset"
                            + " removes it again")
    private boolean merge;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        var kubeconfig = cluster.require(cluster.layout().kubeconfig());
        if (merge) {
            UserKubeconfig.current().mergeAndReport(cluster.layout());
        } else {
            System.out.print(FileLimit.SETTINGS.readString(kubeconfig));
        }
        return 0;
    }
}
