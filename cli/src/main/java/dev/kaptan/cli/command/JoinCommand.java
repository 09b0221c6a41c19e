package dev.kaptan.cli.command;

import dev.kaptan.cli.cluster.ApiServerDiscovery;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.JoinedNodeArguments;
import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.join.CaCertHash;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.join.ControlPlaneJoinData;
import dev.kaptan.cli.join.JoinedNodeConfig;
import dev.kaptan.cli.join.NodeJoiner;
import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.service.HostName;
import dev.kaptan.service.bootstrap.BootstrapToken;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Makes this machine a member of a cluster; {@link NodeCommand} runs its agent. */
@Command(name = "join", description = "Makes this machine a node of a cluster")
public final class JoinCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Parameters(paramLabel = "SERVER", description = "Host and port of the cluster's API")
    private String server = "";

    @Option(names = "--token", required = true)
    private String token = "";

    @Option(names = "--discovery-token-ca-cert-hash", required = true)
    private String hash = "";

    @Option(names = "--node-name", description = "By default the machine's own name")
    private @Nullable String nodeName;

    @Option(names = "--control-plane", description = "This machine serves the cluster, too")
    private boolean controlPlane;

    @Option(
            names = "--certificate-key",
            description = "Decrypts the cluster's keys, for --control-plane")
    private @Nullable String certificateKey;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var known = BootstrapToken.parse(token);
        if (known == null) {
            throw new IllegalArgumentException(
                    "--token must have the form abcdef.0123456789abcdef, as ./kaptan token create"
                            + " prints it");
        }
        try (var directory = DataDirectory.open(dataDirectory.toAbsolutePath().normalize())) {
            requireFree(directory.path());
            var joining = new NodeJoiner(directory.path(), address(server), name());
            if (controlPlane) {
                serve(directory.path(), joining.invitation(known, new CaCertHash(hash), key()));
            } else {
                var member = joining.join(known, new CaCertHash(hash));
                ApiServerDiscovery.remember(
                        directory.path(),
                        new NodeCredentials(directory.path(), member.node()).kubeconfig());
                System.out.printf(
                        "This machine has joined %s as node %s.%n", member.server(), member.node());
            }
        }
        return 0;
    }

    private String key() {
        if (certificateKey == null) {
            throw new IllegalArgumentException(
                    "--control-plane needs the --certificate-key that ./kaptan token create"
                            + " --control-plane prints");
        }
        return certificateKey;
    }

    /** Keeps what the machine needs; {@link RunCommand} starts it. */
    private static void serve(Path directory, ControlPlaneJoinData invitation) throws IOException {
        JoinedNodeArguments.keepServices(directory, invitation.serviceRange());
        invitation.keep(directory);
        System.out.printf(
                "This machine joins the control plane as node %s.%n", invitation.plane().node());
    }

    private static void requireFree(Path directory) {
        var member = JoinedNodeConfig.read(directory);
        if (member != null) {
            throw new IllegalArgumentException(
                    "this machine is node %s of %s already: ./kaptan join without more starts it, ./kaptan reset leaves the cluster"
                            .formatted(member.node(), member.server()));
        }
        if (ControlPlaneJoinData.isHalfKept(directory)) {
            return; // a join was interrupted, and this one does all of it again
        }
        if (ControlPlaneConfig.read(directory) != null) {
            throw new IllegalArgumentException(
                    "this machine is part of a control plane already: ./kaptan up starts it,"
                            + " ./kaptan reset leaves the cluster");
        }
        if (Files.exists(directory.resolve("kubeconfig"))) {
            throw new IllegalArgumentException(
                    directory
                            + " has a cluster of its own: choose another --data-dir, or remove it"
                            + " with ./kaptan reset");
        }
    }

    static URI address(String server) {
        var text = server.contains("://") ? server : "https://" + server;
        var uri = URI.create(text);
        if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new IllegalArgumentException(
                    "SERVER must be host:port, such as 192.0.2.1:6443, not " + server);
        }
        return uri.getPort() < 0
                ? URI.create("https://" + uri.getHost() + ":" + ClusterOptions.DEFAULT_PORT)
                : URI.create("https://" + uri.getHost() + ":" + uri.getPort());
    }

    private String name() {
        var name = nodeName == null ? HostName.get().toLowerCase(Locale.ROOT) : nodeName;
        if (!name.matches("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    "'%s' cannot be the name of a node: give one of a-z, 0-9, '-' and '.' with --node-name"
                            .formatted(name));
        }
        return name;
    }
}
