package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.datadir.UserKubeconfig;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;

/** Prints a cluster's admin kubeconfig, or merges it into the user's kubeconfig. */
@Command(
        name = "kubeconfig",
        description = "Print the admin kubeconfig, or add it to your own.",
        footer = {
            "  kaptan kubeconfig --merge",
            "  (umask 077 && kaptan kubeconfig > ~/kaptan.kubeconfig)"
        })
final class KubeconfigCommand implements Callable<Integer> {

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
            merge(cluster);
        } else {
            System.out.print(Files.readString(kubeconfig));
        }
        return 0;
    }

    static UserKubeconfig userKubeconfig() {
        return UserKubeconfig.find(System.getenv("KUBECONFIG"), UserDirectories.home());
    }

    /** A further start must not undo the user's choice of a context or a namespace. */
    static void mergeIfMissing(ClusterHandle cluster) throws IOException {
        if (!userKubeconfig().isCurrentFor(cluster.layout())) {
            merge(cluster);
        }
    }

    private static void merge(ClusterHandle cluster) throws IOException {
        var target = userKubeconfig();
        System.out.printf(
                "Added the context %s to %s and selected it.%n",
                target.merge(cluster.layout()), target.file());
    }
}
