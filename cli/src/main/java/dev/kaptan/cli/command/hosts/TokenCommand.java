package dev.kaptan.cli.command.hosts;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.JoinTokens;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** Creates bootstrap tokens with which other hosts join a running cluster. */
@Command(
        name = "token",
        description = "Create bootstrap tokens with which other hosts join.",
        footer = "  kaptan token create")
@ClusterAccess(ClusterAccess.Need.OTHER_HOSTS)
public final class TokenCommand {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Command(
            name = "create",
            description = "Create a token and print the join command.",
            footer = {"  kaptan token create --ttl 30m", "  kaptan token create --control-plane"})
    int create(
            @Option(
                            names = "--ttl",
                            paramLabel = "DURATION",
                            description =
                                    "Lifetime of the token, such as 30m; defaults to 24h, or 2h"
                                            + " with --control-plane")
                    @Nullable String ttlFlag,
            @Option(
                            names = "--control-plane",
                            description = "Print a command that joins a control plane node")
                    boolean controlPlane,
            @Option(
                            names = "--kubeconfig",
                            paramLabel = "FILE",
                            description = "Admin kubeconfig of a cluster that the Helm chart runs")
                    @Nullable Path chartKubeconfig,
            @Option(
                            names = "--pod-cidr",
                            paramLabel = "CIDR",
                            description = "The podCidr of that chart")
                    @Nullable String podCidr)
            throws IOException, InterruptedException {
        var ttl =
                ttlFlag == null
                        ? JoinTokens.defaultTtl(controlPlane)
                        : GoDuration.parseNonNegative(ttlFlag);
        if (ttl.isZero()) {
            throw new UserException("--ttl must be greater than zero, such as 24h");
        }
        if (chartKubeconfig != null || podCidr != null) {
            if (chartKubeconfig == null || podCidr == null || controlPlane) {
                throw new UserException(
                        "--kubeconfig and --pod-cidr require each other, and exclude"
                                + " --control-plane");
            }
            System.out.println(
                    JoinTokens.joinChart(chartKubeconfig, IpPrefix.parseSubnet(podCidr), ttl));
            return 0;
        }
        var cluster = selector.cluster();
        boolean wasOpen = cluster.hasSharedControlPlane();
        var command = JoinTokens.joinCommand(cluster, ttl, controlPlane);
        if (controlPlane && !wasOpen) {
            System.err.println(
                    "The store now accepts other control plane nodes; the API server restarted.");
        }
        System.out.println(command);
        return 0;
    }
}
