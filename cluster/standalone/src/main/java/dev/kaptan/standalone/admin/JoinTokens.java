package dev.kaptan.standalone.admin;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.join.BootstrapResourceCreator;
import dev.kaptan.standalone.join.CaCertHash;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.pki.ControlPlaneKeys;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/** Creates bootstrap tokens with which other hosts join a running cluster. */
public final class JoinTokens {
    /** How long to wait for cluster-info to be signed. It covers a controller manager failover. */
    private static final Duration SIGNATURE_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private JoinTokens() {}

    /** Creates a token and returns the command that joins a host with it. */
    public static String joinCommand(ClusterHandle cluster, Duration ttl, boolean controlPlane)
            throws IOException, InterruptedException {
        cluster.requireRunning();
        if (services(cluster.directory()).family() == ClusterIpFamily.IPV6) {
            throw new UserException("no host can join a cluster with --ip-family ipv6");
        }
        var kubeconfig = cluster.require(cluster.layout().kubeconfig());
        if (controlPlane) {
            EncryptionKeys.requireReadable(cluster);
            cluster.request("open");
        }
        var dataDirectory = cluster.directory();
        try (var client = ApiClientFactory.client(kubeconfig)) {
            var plane = ControlPlaneConfig.read(dataDirectory);
            var server =
                    plane == null
                            ? advertisedEndpoint(
                                    client,
                                    new ConfigFile(dataDirectory)
                                            .read()
                                            .get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS))
                            : plane.address() + ":" + plane.port();
            var ca =
                    FileLimit.SETTINGS.readString(
                            new DataDirectoryLayout(dataDirectory).caCertificate());
            requireCaInUse(cluster, ca, client);
            var objects = new BootstrapResourceCreator(client);
            objects.enableJoin(
                    "https://" + server,
                    ca,
                    plane == null
                            ? EngineSelector.forRemoval(dataDirectory, null).podRange().toString()
                            : plane.podRange(),
                    services(dataDirectory).clusterIpRanges());
            var token = objects.create(ttl, Instant.now(), new SecureRandom());
            var more = controlPlane ? uploadKeys(dataDirectory, objects, token) : "";
            awaitSignature(client, token);
            return "%s join %s --token %s --discovery-token-ca-cert-hash %s%s"
                    .formatted(
                            cluster.installation().command(),
                            server,
                            token.text(),
                            CaCertHash.of(ca).text(),
                            more);
        }
    }

    /** Every joining host would distrust the API server if another CA were published. */
    private static void requireCaInUse(ClusterHandle cluster, String ca, KubernetesClient client) {
        var trusted = client.getConfiguration().getCaCertData();
        if (trusted != null && !CaCertHash.of(decode(trusted)).equals(CaCertHash.of(ca))) {
            throw new UserException(
                    cluster.layout().caCertificate()
                            + " is not the CA that the running cluster uses: restore that one");
        }
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
    }

    /**
     * Returns kubeadm's default TTL. Control plane tokens expire sooner, because they can download
     * the cluster's keys.
     */
    public static Duration defaultTtl(boolean controlPlane) {
        return Duration.ofHours(controlPlane ? 2 : 24);
    }

    /**
     * Uploads the cluster's keys to an encrypted Secret that only the token's holder can read.
     *
     * @return the additional flags for the join command
     */
    private static String uploadKeys(
            Path dataDirectory, BootstrapResourceCreator objects, BootstrapToken token)
            throws IOException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        if (plane == null) {
            throw new UserException(
                    "this cluster has a single control plane node: it must be running for kaptan"
                            + " token create --control-plane");
        }
        new ClusterRootKeys(dataDirectory).requireShared(plane.storeToken());
        var random = new SecureRandom();
        var key = ControlPlaneKeys.newKey(random);
        try (var store = new StoreMembershipClient(new StoreEndpointsFile(dataDirectory).read())) {
            var members =
                    store.list().stream().flatMap(each -> each.clientUrls().stream()).toList();
            objects.uploadKeys(
                    token,
                    ControlPlaneKeys.read(dataDirectory).seal(key, random),
                    plane.storeToken(),
                    members);
        }
        var port = plane.port() == ClusterOptions.DEFAULT_PORT ? "" : " --port " + plane.port();
        return " --control-plane --certificate-key " + key + port;
    }

    /** Returns the command that joins a cluster which has no data directory on this host. */
    public static String joinChart(Path kubeconfig, IpPrefix pods, Duration ttl)
            throws InterruptedException {
        try (var client = ApiClientFactory.client(kubeconfig)) {
            var server = advertisedEndpoint(client, null);
            var encoded = client.getConfiguration().getCaCertData();
            if (encoded == null) {
                throw new UserException(kubeconfig + " has no certificate-authority-data");
            }
            var ca = decode(encoded);
            var services = client.resources(ServiceCIDR.class).withName("kubernetes").require();
            var objects = new BootstrapResourceCreator(client);
            objects.enableJoin(
                    "https://" + server,
                    ca,
                    pods.toString(),
                    services.getSpec().getCidrs().getFirst());
            var token = objects.create(ttl, Instant.now(), new SecureRandom());
            awaitSignature(client, token);
            return "kaptan join %s --token %s --discovery-token-ca-cert-hash %s"
                    .formatted(server, token.text(), CaCertHash.of(ca).text());
        }
    }

    private static ServiceNetwork services(Path dataDirectory) throws IOException {
        @Nullable ServiceNetwork written = ServiceCidrAllocator.of(dataDirectory).saved();
        return written == null ? ServiceNetwork.DEFAULT : written;
    }

    /**
     * Returns the API server's host and port from the Endpoints of the Service {@code kubernetes}.
     *
     * @param preferred the address to choose among several. After a crash, the server's former
     *     address stays in them until its lease expires
     */
    private static String advertisedEndpoint(KubernetesClient client, @Nullable String preferred) {
        var endpoints = client.endpoints().inNamespace("default").withName("kubernetes").get();
        var subset = endpoints.getSubsets().getFirst();
        var addresses = subset.getAddresses().stream().map(EndpointAddress::getIp).toList();
        var address =
                addresses.stream()
                        .filter(each -> each.equals(preferred))
                        .findFirst()
                        .orElse(addresses.getFirst());
        if (address.startsWith("127.")) {
            throw new UserException(
                    "this cluster is not reachable from other hosts: restart it with kaptan up"
                        + " --apiserver-advertise-address and this host's address on your network");
        }
        return address + ":" + subset.getPorts().getFirst().getPort();
    }

    /**
     * Waits until cluster-info is signed for the token, so that the join command works immediately.
     */
    private static void awaitSignature(KubernetesClient client, BootstrapToken token)
            throws InterruptedException {
        var deadline = Deadline.in(SIGNATURE_TIMEOUT);
        do {
            var info =
                    client.configMaps().inNamespace("kube-public").withName("cluster-info").get();
            if (info.getData().containsKey(BootstrapToken.SIGNATURE_PREFIX + token.id())) {
                return;
            }
        } while (deadline.pause(POLL_INTERVAL));
        throw new StartupException(
                "the cluster's controllers did not sign the new token: see kaptan logs", null);
    }
}
