package dev.kaptan.cli.command.hosts;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.cli.options.StartOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.HostJoiner;
import dev.kaptan.standalone.admin.StartRequest;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.run.JoinedNodeRunner;
import dev.kaptan.standalone.supervisor.ClusterLauncher;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Joins this host to a cluster, and starts its node. */
@Command(
        name = "join",
        description = {
            "Join this host to a cluster, and start its node now and at boot.",
            "kaptan init and kaptan token create print the full command. Without SERVER, starts a"
                    + " node that has already joined."
        },
        footer = {
            "  kaptan join 192.0.2.1:6443 --token TOKEN --discovery-token-ca-cert-hash HASH",
            "  kaptan join"
        },
        modelTransformer = JoinCommand.Flags.class)
@ClusterAccess(ClusterAccess.Need.OTHER_HOSTS)
public final class JoinCommand implements Callable<Integer> {

    /** Adds the flags for the settings that apply to a joined host. */
    static final class Flags implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            return ConfigFlags.addFlags(spec, JoinedNodeRunner.SETTINGS);
        }
    }

    @Mixin private StartOptions options = new StartOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVER",
            description = "Host and port of the cluster's API server")
    private String server = "";

    @Option(names = "--token", paramLabel = "TOKEN", description = "Bootstrap token")
    private String token = "";

    @Option(
            names = "--discovery-token-ca-cert-hash",
            paramLabel = "HASH",
            description = "Hash that identifies the cluster's CA")
    private String hash = "";

    @Mixin private HostOptions host = new HostOptions();

    @Option(names = "--control-plane", description = "Join as a control plane node")
    private boolean controlPlane;

    @Option(
            names = "--certificate-key",
            paramLabel = "KEY",
            description =
                    "Key that decrypts the cluster's certificates and keys, for --control-plane")
    private @Nullable String certificateKey;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var request = options.request();
        var cluster = request.cluster();
        boolean joins = !(server + token + hash).isEmpty();
        if (!joins) {
            new ClusterLauncher(cluster, System.out).stateBeforeStart();
        }
        cluster.requireStopped();
        if (joins) {
            new HostJoiner(server, token, hash, controlPlane, certificateKey)
                    .join(request.flags(), host.nodeName());
            if (request.foreground()) {
                restartWithoutToken(request);
            } else {
                host.enableAutostart(cluster);
            }
        }
        return HostJoiner.start(request);
    }

    /**
     * Re-executes this command without {@code --token}, because other users can read a process's
     * command line.
     */
    private static void restartWithoutToken(StartRequest request) throws IOException {
        var cluster = request.cluster();
        var command =
                new ArrayList<>(
                        List.of(
                                cluster.installation().script().toString(),
                                "join",
                                "--foreground",
                                "--data-dir",
                                cluster.directory().toString()));
        request.flags()
                .settings()
                .forEach((setting, value) -> command.add(setting.flag() + "=" + value));
        Platform.current().replaceProcess(command);
    }
}
