package dev.kaptan.cli.join;

import dev.kaptan.cli.pki.ControlPlaneKeys;
import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.cli.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/**
 * One machine on its way into a cluster.
 *
 * @param dataDirectory where its keys are kept
 * @param server URL of the API server
 * @param node name that the machine shall have
 */
public record NodeJoiner(Path dataDirectory, URI server, String node) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeJoiner.class);
    private static final int CONNECT_MS = 10_000;

    /**
     * Makes the machine a member. Its agent does not run yet.
     * @throws JoinException with one line that says why not, and what to do
     */
    public JoinedNodeConfig join(BootstrapToken token, CaCertHash hash)
            throws IOException, InterruptedException {
        var files = trust(token, hash);
        try {
            return join(token, files);
        } finally {
            if (JoinedNodeConfig.read(dataDirectory) == null) {
                forget(files);
            }
        }
    }

    private JoinedNodeConfig join(BootstrapToken token, NodeCredentials files)
            throws IOException, InterruptedException {
        var address = ownAddress();
        var orders = new NodeCertificateRequester(files, server.toString(), address);
        Map<String, String> settings;
        try (var client = asToken(token, files)) {
            settings = settings(client);
            refuseTwins(client);
            orders.get(CertificateUsage.CLIENT, client);
        }
        try (var client = asNode(files)) {
            orders.get(CertificateUsage.SERVING, client);
        }
        var membership =
                new JoinedNodeConfig(
                        server.toString(),
                        node,
                        address,
                        settings.getOrDefault("podSubnet", ""),
                        settings.getOrDefault("serviceSubnet", ""));
        membership.write(dataDirectory);
        return membership;
    }

    /**
     * Asks for what this machine needs to serve the cluster, too. Keeps none of it.
     * @param certificateKey by which the cluster's keys are decrypted
     * @throws JoinException with one line that says why not, and what to do
     */
    public ControlPlaneJoinData invitation(BootstrapToken token, CaCertHash hash, String certificateKey)
            throws IOException, InterruptedException {
        var files = trust(token, hash);
        try (var client = asToken(token, files)) {
            var shared = ControlPlaneSecret.read(token, client);
            var keys = ControlPlaneKeys.open(shared.keys(), certificateKey);
            var settings = settings(client);
            refuseTwins(client);
            var plane =
                    new ControlPlaneConfig(
                            ownAddress(),
                            server.getPort(),
                            node,
                            settings.getOrDefault("podSubnet", ""),
                            shared.storeToken(),
                            shared.members(),
                            true);
            return new ControlPlaneJoinData(plane, keys, settings.getOrDefault("serviceSubnet", ""));
        } finally {
            forget(files);
        }
    }

    /** Alone it would look like half an authority to a cluster that begins here. */
    private static void forget(NodeCredentials files) throws IOException {
        Files.deleteIfExists(files.ca());
    }

    /** Keeps the CA of a cluster that has proven to be the one. */
    private NodeCredentials trust(BootstrapToken token, CaCertHash hash)
            throws IOException, InterruptedException {
        var files = new NodeCredentials(dataDirectory, node);
        files.writeCa(new TokenDiscovery(server, token, hash).certificateAuthority());
        return files;
    }

    private KubernetesClient asToken(BootstrapToken token, NodeCredentials files) {
        return ApiConnection.open(
                new Credentials.Explicit(server.toString(), files.ca(), null, null, token.text()),
                "join");
    }

    /**
     * Orders new certificates where the old ones end within a month. While these are valid, a cluster that does not answer or sign keeps no machine from its work.
     * @param server URL of an API server, which the kubeconfig names, too
     * @return whether there are new ones
     * @throws JoinException if a certificate has ended and there is no new one
     */
    public static boolean renew(Path dataDirectory, JoinedNodeConfig membership, URI server, Instant now)
            throws IOException, InterruptedException {
        var files = new NodeCredentials(dataDirectory, membership.node());
        var orders = new NodeCertificateRequester(files, server.toString(), membership.address());
        boolean renewed = false;
        for (var purpose : CertificateUsage.values()) {
            if (!files.isCurrent(purpose, now)) {
                try (var client = asNode(files)) {
                    orders.get(purpose, client);
                    renewed = true;
                } catch (JoinException refused) {
                    if (!files.isValid(purpose, now)) {
                        throw refused;
                    }
                    LOG.warn(
                            "a certificate that ends soon is not renewed: {}",
                            refused.getMessage());
                }
            }
        }
        return renewed;
    }

    private static KubernetesClient asNode(NodeCredentials files) {
        return ApiConnection.open(new Credentials.Kubeconfig(files.kubeconfig()), "join");
    }

    /** The address by which this machine reaches the server is the one that it is reached at. */
    private String ownAddress() throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), CONNECT_MS);
            return socket.getLocalAddress().getHostAddress();
        }
    }

    private Map<String, String> settings(KubernetesClient client) {
        try {
            ConfigMap found =
                    client.configMaps()
                            .inNamespace("kube-system")
                            .withName(BootstrapResources.SETTINGS)
                            .get();
            if (found != null && found.getData() != null) {
                return found.getData();
            }
        } catch (KubernetesClientException refused) {
            throw new JoinException(
                    "the cluster does not let this token read its settings: "
                            + FailureMessage.of(refused),
                    refused);
        }
        throw new JoinException(server + " is no cluster of Kaptan, or no ./kaptan token create ran");
    }

    private void refuseTwins(KubernetesClient client) {
        var twin = client.nodes().withName(node).get();
        if (twin != null && Readiness.isNodeReady(twin)) {
            throw new JoinException(
                    "the cluster has a node named %1$s that is Ready: choose another --node-name, or"
                                    .formatted(node)
                            + " remove that one with kubectl delete node "
                            + node);
        }
    }
}
