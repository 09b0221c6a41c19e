package dev.kaptan.cli.command.hosts;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.HostJoiner;
import dev.kaptan.standalone.admin.JoinTokens;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Sets up the first host of a cluster with several hosts. */
@Command(
        name = "init",
        description = {
            "Create a cluster that other hosts can join, and print their commands.",
            "It takes the options of up, advertises the address of the default route, names the"
                    + " node after the host, and starts the cluster at boot."
        },
        footer = {"  kaptan init", "  kaptan init --control-plane"},
        modelTransformer = ConfigFlags.class)
@ClusterAccess(ClusterAccess.Need.OTHER_HOSTS)
public final class InitCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Mixin private HostOptions host = new HostOptions();

    @Option(
            names = "--control-plane",
            description = "Also print the command that joins further control plane nodes")
    private boolean controlPlane;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        var name = nodeName(cluster);
        HostJoiner.startFirstHost(cluster, ConfigFlags.specifiedFlags(spec), name);

        host.enableAutostart(cluster);
        if (controlPlane) {
            printJoinCommand(cluster, true, "two more control plane hosts");
        }
        printJoinCommand(cluster, false, "each worker host");
        System.out.printf("%n%s prints a new command.%n", cluster.command("token create"));
        return 0;
    }

    /** An earlier {@code init} may be repeated, but a node cannot be renamed. */
    private String nodeName(ClusterHandle cluster) {
        var saved = ClusterMetadata.read(cluster.directory()).nodeName();
        if (saved == null
                && (cluster.isJoinedNode()
                        || cluster.hasSharedControlPlane()
                        || cluster.layout().nodes() > 0)) {
            throw new UserException(
                    "%s already contains a cluster: remove it with %s, or let hosts join it with %s"
                            .formatted(
                                    cluster.directory(),
                                    cluster.command("reset"),
                                    cluster.command("token create")));
        }
        if (saved == null || !cluster.exists()) {
            return host.nodeName();
        }
        if (host.hasNodeName() && !host.nodeName().equals(saved)) {
            throw new UserException(
                    "this host is already node %s: omit --node-name".formatted(saved));
        }
        return saved;
    }

    private static void printJoinCommand(ClusterHandle cluster, boolean controlPlane, String where)
            throws IOException, InterruptedException {
        var ttl = JoinTokens.defaultTtl(controlPlane);
        var command = JoinTokens.joinCommand(cluster, ttl, controlPlane);
        System.out.printf(
                "%nRun this as root on %s within %d hours:%n%n  %s%n",
                where, ttl.toHours(), command);
    }
}
