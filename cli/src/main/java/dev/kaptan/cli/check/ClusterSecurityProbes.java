package dev.kaptan.cli.check;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Probes a running cluster with requests that its components should reject.
 *
 * @param directory the cluster's data directory
 * @param client an admin client
 * @param members the store members
 * @param internalPorts the ports of the controllers and the scheduler
 */
public record ClusterSecurityProbes(
        Path directory,
        KubernetesClient client,
        KeyValueStore store,
        List<URI> members,
        List<Integer> internalPorts) {

    private static final String SECRETS = "/registry/secrets/";
    private static final int PAGE_SIZE = 500;
    private static final int CONNECT_MILLIS = 500;

    /** API paths that must be denied to a user without an RBAC role. */
    private static final List<String> PROTECTED_PATHS =
            List.of(
                    "/api/v1/secrets",
                    "/api/v1/pods",
                    "/apis/apps/v1/deployments",
                    "/metrics",
                    "/kaptan/why?verb=get&resource=pods");

    private static final Map<String, String> ADMISSION_PLUGINS =
            Map.of(
                    "1.2.12", "ServiceAccount",
                    "1.2.13", "NamespaceLifecycle",
                    "1.2.14", "NodeRestriction");

    /** Runs all probes and returns the violations by check number. */
    public Map<String, List<String>> all() throws IOException {
        var violations = new HashMap<String, List<String>>();
        var permissions = new AuthorizationProbe(client);
        violations.put("1.2.6", permissions.allowedWithoutRoles());
        violations.put(
                "1.2.7", permissions.isNodeAuthorizerEnabled() ? List.of() : List.of("Node"));
        violations.put("1.2.8", permissions.isRbacEnabled() ? List.of() : List.of("RBAC"));
        ADMISSION_PLUGINS.forEach((number, name) ->
                violations.put(
                        number,
                        permissions.isAdmissionPluginEnabled(name) ? List.of() : List.of(name)));
        violations.put("1.2.16", unaudited());
        violations.put("1.2.27", unencrypted());
        violations.put("1.2.28", plainSecrets());
        violations.put("1.3.7", exposedPorts());
        List<AgentEndpoint> agents = AgentEndpoint.of(client.nodes().list().getItems());
        violations.put("1.2.29", outdatedTlsServers(agents));
        try (var anonymous = new UnauthorizedAccessProbe(null);
                var scheduler = new UnauthorizedAccessProbe(schedulersIdentity())) {
            URI server = URI.create(client.getMasterUrl().toString());
            violations.put(
                    "1.2.1",
                    PROTECTED_PATHS.stream()
                            .filter(path -> anonymous.canGet(server.resolve(path)))
                            .toList());
            violations.put(
                    "2.2",
                    members.stream()
                            .filter(each ->
                                    !each.getScheme().equals("https")
                                            || anonymous.canConnectGrpc(address(each)))
                            .map(URI::toString)
                            .toList());
            violations.put("4.2.1", agentsAllowing(agents, anonymous));
            violations.put("4.2.2", agentsAllowing(agents, scheduler));
        }
        return violations;
    }

    /** Returns the scheduler's client certificate, which is valid but has no access to kubelets. */
    private SingleCertificateKeyManager schedulersIdentity() {
        Path clients = directory.resolve("pki/clients");
        return PemFiles.identity(
                clients.resolve("scheduler.conf.crt"), clients.resolve("scheduler.conf.key"));
    }

    private List<String> unaudited() {
        Path policy = new DataDirectoryLayout(directory).auditPolicy();
        return Files.exists(policy) && Files.exists(new DataDirectoryLayout(directory).auditLog())
                ? List.of()
                : List.of(policy.toString());
    }

    private List<String> unencrypted() {
        Path file = new DataDirectoryLayout(directory).encryptionConfig();
        return ReloadingEncryptionConfig.read(file).encrypts("secrets")
                ? List.of()
                : List.of(file.toString());
    }

    private List<String> plainSecrets() {
        var plain = new ArrayList<String>();
        String last = null;
        KeyValueStore.RangeResult page;
        do {
            page = store.list(SECRETS, last, PAGE_SIZE, 0);
            for (var entry : page.entries()) {
                if (EncryptionConfigEditor.keyNameOf(entry.value()) == null) {
                    plain.add(entry.key().substring(SECRETS.length()));
                }
                last = entry.key();
            }
        } while (page.more());
        return plain;
    }

    /** Returns the internal ports that are reachable on a non-loopback address of this host. */
    private List<String> exposedPorts() throws IOException {
        var exposed = new ArrayList<String>();
        for (var network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            for (var address : Collections.list(network.getInetAddresses())) {
                if (address.isLoopbackAddress() || address.isLinkLocalAddress()) {
                    continue;
                }
                for (int port : internalPorts) {
                    var place = new InetSocketAddress(address, port);
                    if (isReachable(place)) {
                        exposed.add("port " + port);
                    }
                }
            }
        }
        return exposed.stream().distinct().toList();
    }

    private static boolean isReachable(InetSocketAddress place) {
        try (var socket = new Socket()) {
            socket.connect(place, CONNECT_MILLIS);
            return true;
        } catch (IOException rejected) {
            return false;
        }
    }

    private List<String> outdatedTlsServers(List<AgentEndpoint> agents) {
        var servers = new ArrayList<URI>(members);
        servers.add(URI.create(client.getMasterUrl().toString()));
        agents.forEach(agent -> servers.add(agent.address()));
        return servers.stream()
                .filter(each -> OutdatedTlsProbe.acceptsOutdatedTls(address(each)))
                .map(URI::getAuthority)
                .toList();
    }

    private static InetSocketAddress address(URI server) {
        return new InetSocketAddress(server.getHost(), server.getPort());
    }

    private static List<String> agentsAllowing(
            List<AgentEndpoint> agents, UnauthorizedAccessProbe probe) {
        return agents.stream()
                .filter(agent -> probe.canGet(agent.address().resolve("/pods")))
                .map(AgentEndpoint::node)
                .toList();
    }
}
