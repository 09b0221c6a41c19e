package dev.kaptan.standalone.join;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.runtime.host.HostIpv6;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.standalone.pki.ControlPlaneKeys;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;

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
 * Joins one host to a cluster.
 *
 * @param dataDirectory the directory for its keys
 * @param server the API server's URL
 * @param node the node name to register
 */
public record NodeJoiner(Path dataDirectory, URI server, String node) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeJoiner.class);
    private static final int CONNECT_MS = 10_000;

    /**
     * Joins the host as a node, without starting its agent.
     *
     * @throws JoinException with the cause and the fix in one line
     */
    public JoinedNodeConfig join(BootstrapToken token, CaCertHash hash)
            throws IOException, InterruptedException {
        var files = discoverCa(token, hash);
        try {
            return join(token, files);
        } finally {
            if (JoinedNodeConfig.read(dataDirectory) == null) {
                deleteCa(files);
            }
        }
    }

    private JoinedNodeConfig join(BootstrapToken token, NodeCredentials files)
            throws IOException, InterruptedException {
        var address = localAddress();
        var requester = new NodeCertificateRequester(files, server.toString(), address);
        Map<String, String> settings;
        try (var client = asToken(token, files)) {
            settings = settings(client);
            requireIpFamilies(settings);
            requireUniqueNodeName(client);
            requester.obtain(CertificateUsage.CLIENT, client);
        }
        try (var client = asNode(files)) {
            requester.obtain(CertificateUsage.SERVING, client);
        }
        var nodeConfig =
                new JoinedNodeConfig(
                        server.toString(),
                        node,
                        address,
                        settings.getOrDefault("podSubnet", ""),
                        settings.getOrDefault("serviceSubnet", ""));
        nodeConfig.write(dataDirectory);
        return nodeConfig;
    }

    /**
     * Fetches the data that this host needs to become a control plane node, without saving it.
     *
     * @param certificateKey the key that decrypts the cluster's keys
     * @throws JoinException with the cause and the fix in one line
     */
    public ControlPlaneJoinData fetchControlPlaneData(
            BootstrapToken token, CaCertHash hash, String certificateKey)
            throws IOException, InterruptedException {
        var files = discoverCa(token, hash);
        try (var client = asToken(token, files)) {
            var shared = ControlPlaneSecret.read(token, client);
            var keys = ControlPlaneKeys.unseal(shared.keys(), certificateKey);
            var settings = settings(client);
            requireIpFamilies(settings);
            requireUniqueNodeName(client);
            var plane =
                    new ControlPlaneConfig(
                            localAddress(),
                            server.getPort(),
                            node,
                            settings.getOrDefault("podSubnet", ""),
                            shared.storeToken(),
                            shared.members(),
                            true);
            return new ControlPlaneJoinData(
                    plane, keys, settings.getOrDefault("serviceSubnet", ""));
        } finally {
            deleteCa(files);
        }
    }

    /**
     * Deletes the downloaded CA certificate. A cluster created later in this directory would treat
     * it as its own CA and fail to find the key.
     */
    private static void deleteCa(NodeCredentials files) throws IOException {
        Files.deleteIfExists(files.ca());
    }

    /**
     * Verifies the API server through token-based discovery, and saves the cluster's CA
     * certificate.
     */
    private NodeCredentials discoverCa(BootstrapToken token, CaCertHash hash)
            throws IOException, InterruptedException {
        var files = new NodeCredentials(dataDirectory, node);
        files.writeCa(new TokenDiscovery(server, token, hash).certificateAuthority());
        return files;
    }

    private KubernetesClient asToken(BootstrapToken token, NodeCredentials files) {
        return KubernetesClientFactory.open(
                new Credentials.Explicit(server.toString(), files.ca(), null, null, token.text()),
                "join");
    }

    /**
     * Renews the node's certificates if they expire within a month. A failed renewal is ignored
     * while they are still valid.
     *
     * @param server the URL of an API server, which is also written to the kubeconfig
     * @return whether any certificate was renewed
     * @throws JoinException if a certificate has expired and could not be renewed
     */
    public static boolean renew(
            Path dataDirectory, JoinedNodeConfig nodeConfig, URI server, Instant now)
            throws IOException, InterruptedException {
        var files = new NodeCredentials(dataDirectory, nodeConfig.node());
        var requester =
                new NodeCertificateRequester(files, server.toString(), nodeConfig.address());
        boolean renewed = false;
        for (var certificateUsage : CertificateUsage.values()) {
            if (!files.isCurrent(certificateUsage, now)) {
                try (var client = asNode(files)) {
                    requester.obtain(certificateUsage, client);
                    renewed = true;
                } catch (JoinException rejected) {
                    if (!files.isValid(certificateUsage, now)) {
                        throw rejected;
                    }
                    LOG.warn(
                            "Failed to renew a certificate that expires soon: {}",
                            rejected.getMessage());
                }
            }
        }
        return renewed;
    }

    private static KubernetesClient asNode(NodeCredentials files) {
        return KubernetesClientFactory.open(new Credentials.Kubeconfig(files.kubeconfig()), "join");
    }

    /**
     * Returns the address that the node advertises: the local end of a connection to the API
     * server.
     */
    private String localAddress() throws IOException {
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
                            .withName(BootstrapResourceCreator.SETTINGS)
                            .get();
            if (found != null && found.getData() != null) {
                return found.getData();
            }
        } catch (KubernetesClientException rejected) {
            throw new JoinException(
                    "the cluster does not allow this token to read its settings: "
                            + FailureMessage.of(rejected),
                    rejected);
        }
        throw new JoinException(
                server + " is not a Kaptan cluster, or kaptan token create has not been run");
    }

    private void requireIpFamilies(Map<String, String> settings) throws IOException {
        if (settings.getOrDefault("serviceSubnet", "").contains(",")) {
            HostIpv6.CURRENT.requireEnabled();
            HostIpv6.CURRENT.addressBeside(localAddress());
        }
    }

    private void requireUniqueNodeName(KubernetesClient client) {
        var existing = client.nodes().withName(node).get();
        if (existing != null && Readiness.isNodeReady(existing)) {
            throw new JoinException(
                    "the cluster already has a Ready node named %1$s: choose another --node-name, or"
                                    .formatted(node)
                            + " remove it with kubectl delete node "
                            + node);
        }
    }
}
