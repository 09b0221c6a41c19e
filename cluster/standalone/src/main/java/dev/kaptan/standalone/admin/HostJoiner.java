package dev.kaptan.standalone.admin;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.standalone.config.AdvertiseAddressChecker;
import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.datadir.ClusterMetadata;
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
import dev.kaptan.standalone.supervisor.ClusterState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Joins this host to a cluster, with the arguments that {@link JoinTokens} has printed.
 *
 * @param hash identifies the cluster's CA
 * @param certificateKey decrypts the cluster's keys for a control plane node
 */
public record HostJoiner(
        String server,
        String token,
        String hash,
        boolean controlPlane,
        @Nullable String certificateKey) {
    /** Gets the credentials of this host, and starts nothing. */
    public void join(ClusterFlags flags, String name) throws IOException, InterruptedException {
        var dataDirectory = flags.directory();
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

        DataDirectoryMarker.claimExisting(dataDirectory);
        requireNotJoined(dataDirectory);
        var version =
                new TokenDiscovery(address(server), known, new CaCertHash(hash)).serverVersion();
        new VersionSkew(KaptanVersion.CURRENT).requireSameAs(version);
        var release = controlPlane ? requireRelease(version, flags) : null;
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
    private static KubernetesRelease requireRelease(String gitVersion, ClusterFlags flags) {
        var release = KubernetesRelease.parse(gitVersion.substring(0, gitVersion.indexOf('+')));
        var requested = flags.get(ClusterSetting.KUBERNETES_VERSION);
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

    /** Saves the files that a new control plane node needs before it starts. */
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

    private static URI address(String server) {
        var text = server.contains("://") ? server : "https://" + server;
        var uri = Urls.parse(text);
        if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new UserException(
                    "SERVER must be host:port, such as 192.0.2.1:6443, not " + server);
        }
        return uri.getPort() < 0
                ? URI.create("https://" + uri.getHost() + ":" + ClusterOptions.DEFAULT_PORT)
                : URI.create("https://" + uri.getHost() + ":" + uri.getPort());
    }

    /** Starts the node of a host that has joined, and returns the exit code of the command. */
    public static int start(StartRequest request) throws IOException, InterruptedException {
        var cluster = request.cluster();
        var hint =
                "Stop it with %s, or leave the cluster with %s"
                        .formatted(cluster.command("down"), cluster.command("reset"));
        return cluster.hasSharedControlPlane()
                ? request.launch(
                        ClusterProcessRole.CLUSTER,
                        _ ->
                                describeControlPlane(cluster)
                                        + hint
                                        + ". "
                                        + cluster.command("up")
                                        + " starts it again.")
                : request.launch(ClusterProcessRole.NODE, _ -> hint + " and kubectl delete node.");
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
     * Starts the first host of a cluster, with the address of the default route unless it has one.
     */
    public static void startFirstHost(
            ClusterHandle cluster, Map<ClusterSetting, String> settings, String name)
            throws IOException, InterruptedException {
        var launcher = new ClusterLauncher(cluster, System.out);
        var state = launcher.stateBeforeStart();
        if (state.isStopped()) {
            var all = new TreeMap<>(settings);
            var saved = new ConfigFile(cluster.directory()).readIfMarked();
            if (!saved.with(settings).isSet(ClusterSetting.APISERVER_ADVERTISE_ADDRESS)) {
                all.put(
                        ClusterSetting.APISERVER_ADVERTISE_ADDRESS,
                        AdvertiseAddressChecker.ofDefaultRoute());
            }
            var flags = new ClusterFlags(cluster.directory(), null, all);
            DataDirectoryMarker.claim(cluster.directory());
            ClusterMetadata.update(cluster.directory(), metadata -> metadata.withNodeName(name));
            launcher.start(
                    ClusterProcessRole.CLUSTER,
                    new StartRequest(cluster, flags, false, null).arguments());
        } else if (state.phase() == ClusterState.Phase.STARTING) {
            launcher.awaitReady(); // an earlier init was interrupted
        } else {
            System.out.printf(
                    "Kaptan is already running and keeps its options: %s changes them.%n",
                    cluster.command("restart"));
        }
    }
}
