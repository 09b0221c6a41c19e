package dev.kaptan.cli.command;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.join.CaCertHash;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.join.ControlPlaneJoinData;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.join.NodeJoiner;
import dev.kaptan.standalone.join.TokenDiscovery;
import dev.kaptan.standalone.join.VersionSkew;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.run.ApiServerDiscovery;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.store.members.MembershipRequestException;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Joins this host to a cluster; {@link RunNodeAgentCommand} runs its node agent. */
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
public final class JoinCommand implements Callable<Integer> {

    /** Adds the flags for the settings that apply to a joined host. */
    static final class Flags implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            return ConfigFlags.addFlags(spec, RunNodeAgentCommand.SETTINGS);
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
        var cluster = options.cluster();
        boolean joins = !(server + token + hash).isEmpty();
        if (!joins) {
            new ClusterLauncher(cluster, System.out).stateBeforeStart();
        }
        cluster.requireStopped();
        if (joins) {
            join(cluster.directory());
            if (options.isForeground()) {
                restartWithoutToken(cluster);
            } else {
                host.enableAutostart(cluster);
            }
        }
        var hint =
                "Stop it with %s, or leave the cluster with %s"
                        .formatted(cluster.command("down"), cluster.command("reset"));
        return cluster.hasSharedControlPlane()
                ? options.start(
                        ClusterProcessRole.CLUSTER,
                        _ ->
                                describeControlPlane(cluster)
                                        + hint
                                        + ". "
                                        + cluster.command("up")
                                        + " starts it again.")
                : options.start(ClusterProcessRole.NODE, _ -> hint + " and kubectl delete node.");
    }

    /** Counts the store's members, on which availability depends. */
    private static String describeControlPlane(ClusterHandle cluster) {
        try (var store =
                new StoreMembershipClient(new StoreEndpointsFile(cluster.directory()).read())) {
            int members = store.list().size();
            return members == 2
                    ? "The control plane has 2 nodes and needs both: join a third one soon.\n"
                    : "The control plane has %d nodes and survives the loss of %d.\n"
                            .formatted(members, (members - 1) / 2);
        } catch (IOException | MembershipRequestException e) {
            return "The control plane's nodes cannot be counted: " + e.getMessage() + "\n";
        }
    }

    /**
     * Re-executes this command without {@code --token}, because other users can read a process's
     * command line.
     */
    private void restartWithoutToken(ClusterHandle cluster) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                cluster.installation().script().toString(),
                                "join",
                                "--foreground",
                                "--data-dir",
                                cluster.directory().toString()));
        options.settings().forEach((setting, value) -> command.add(setting.flag() + "=" + value));
        Platform.current().replaceProcess(command);
    }

    private void join(Path dataDirectory) throws IOException, InterruptedException {
        if (server.isEmpty() || hash.isEmpty()) {
            throw new UserException(
                    "joining requires SERVER, --token and --discovery-token-ca-cert-hash, as"
                            + " printed by kaptan token create");
        }
        var known = BootstrapToken.parse(token);
        if (known == null) {
            throw new UserException(
                    "--token must have the form abcdef.0123456789abcdef, as printed by kaptan"
                            + " token create");
        }
        var name = host.nodeName();
        DataDirectoryMarker.claimExisting(dataDirectory);
        requireNotJoined(dataDirectory);
        var version =
                new TokenDiscovery(address(server), known, new CaCertHash(hash)).serverVersion();
        new VersionSkew(KaptanVersion.CURRENT).requireSameAs(version);
        var release = controlPlane ? requireRelease(version) : null;
        try (var _ = Platform.current().createPrivateFiles();
                var directory = DataDirectory.open(dataDirectory)) {
            var nodeJoiner = new NodeJoiner(directory.path(), address(server), name);
            if (release != null) {
                joinControlPlane(
                        directory.path(),
                        release,
                        nodeJoiner.fetchControlPlaneData(
                                known, new CaCertHash(hash), requireCertificateKey()));
            } else {
                var member = nodeJoiner.join(known, new CaCertHash(hash));
                ApiServerDiscovery.discoverAndSave(
                        directory.path(),
                        new NodeCredentials(directory.path(), member.node()).kubeconfig());
                System.out.printf(
                        "This host has joined %s as node %s.%n", member.server(), member.node());
            }
        }
    }

    /** Returns the cluster's Kubernetes release, which all of its API servers must serve. */
    private KubernetesRelease requireRelease(String gitVersion) {
        var release = KubernetesRelease.parse(gitVersion.substring(0, gitVersion.indexOf('+')));
        var requested = options.settings().get(ClusterSetting.KUBERNETES_VERSION);
        if (requested != null && !KubernetesRelease.parse(requested).equals(release)) {
            throw new UserException(
                    "the cluster serves Kubernetes %s: omit --kubernetes-version"
                            .formatted(release));
        }
        return release;
    }

    private String requireCertificateKey() {
        if (certificateKey == null) {
            throw new UserException(
                    "--control-plane requires the --certificate-key printed by kaptan token"
                            + " create --control-plane");
        }
        return certificateKey;
    }

    /**
     * Saves the files that a new control plane node needs before {@link RunClusterCommand} starts
     * it.
     */
    private static void joinControlPlane(
            Path directory, KubernetesRelease release, ControlPlaneJoinData joinData)
            throws IOException {
        JoinedNodeSettings.reserveServiceNetwork(directory, joinData.serviceRange());
        var config = new ConfigFile(directory);
        config.write(config.read().with(ClusterSetting.KUBERNETES_VERSION, release));
        joinData.save(directory);
        System.out.printf(
                "This host is joining the control plane as node %s.%n", joinData.plane().node());
    }

    private static void requireNotJoined(Path directory) throws IOException {
        var member = JoinedNodeConfig.read(directory);
        if (member != null) {
            throw new UserException(
                    "this host is already node %s of %s: run kaptan join without arguments to start it, or kaptan reset to leave the cluster"
                            .formatted(member.node(), member.server()));
        }
        if (ControlPlaneJoinData.isPartiallySaved(directory)) {
            return; // an earlier join was interrupted; this one repeats every step
        }
        if (ControlPlaneConfig.read(directory) != null) {
            throw new UserException(
                    "this host is already part of a control plane: run kaptan up to start it, or"
                            + " kaptan reset to leave the cluster");
        }
        // A restored cluster has a store and keys, but no kubeconfig before its first start.
        var layout = new DataDirectoryLayout(directory);
        if (Files.exists(layout.kubeconfig())
                || Files.exists(layout.encryptionConfig())
                || layout.hasStore()) {
            throw new UserException(
                    directory
                            + " already contains a cluster: choose another --data-dir, or remove it"
                            + " with kaptan reset");
        }
    }

    static URI address(String server) {
        var text = server.contains("://") ? server : "https://" + server;
        var uri = URI.create(text);
        if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new UserException(
                    "SERVER must be host:port, such as 192.0.2.1:6443, not " + server);
        }
        return uri.getPort() < 0
                ? URI.create("https://" + uri.getHost() + ":" + ClusterOptions.DEFAULT_PORT)
                : URI.create("https://" + uri.getHost() + ":" + uri.getPort());
    }
}
