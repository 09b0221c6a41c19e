package dev.kaptan.cli.check;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.gateway.tls.SingleCertificateKeyManager;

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
 * Asks the parts of a running cluster for what they should refuse.
 *
 * @param directory the data directory of the cluster
 * @param client the administrator's
 * @param members of the store
 * @param internalPorts of controllers and scheduler
 */
public record ClusterProbes(
        Path directory,
        KubernetesClient client,
        KeyValueStore store,
        List<URI> members,
        List<Integer> internalPorts) {

    private static final String SECRETS = "/registry/secrets/";
    private static final int PAGE = 500;
    private static final int CONNECT_MILLIS = 500;

    /** What only users with a role may see. */
    private static final List<String> PRIVATE =
            List.of(
                    "/api/v1/secrets",
                    "/api/v1/pods",
                    "/apis/apps/v1/deployments",
                    "/metrics",
                    "/kaptan/why?verb=get&resource=pods");

    private static final Map<String, String> PLUG_INS =
            Map.of(
                    "1.2.12", "ServiceAccount",
                    "1.2.13", "NamespaceLifecycle",
                    "1.2.14", "NodeRestriction");

    /** What did not refuse, by the number of its check. */
    public Map<String, List<String>> all() throws IOException {
        var answers = new HashMap<String, List<String>>();
        var rights = new AuthorizationProbe(client);
        answers.put("1.2.6", rights.lax());
        answers.put("1.2.7", rights.nodesAreKnown() ? List.of() : List.of("Node"));
        answers.put("1.2.8", rights.rolesDecide() ? List.of() : List.of("RBAC"));
        PLUG_INS.forEach((number, name) ->
                answers.put(number, rights.admitsWith(name) ? List.of() : List.of(name)));
        answers.put("1.2.16", unaudited());
        answers.put("1.2.27", unencrypted());
        answers.put("1.2.28", plainSecrets());
        answers.put("1.3.7", exposedPorts());
        List<AgentEndpoint> agents = AgentEndpoint.of(client.nodes().list().getItems());
        answers.put("1.2.29", outdated(agents));
        try (var nobody = new AnonymousProbe(null);
                var scheduler = new AnonymousProbe(schedulersIdentity())) {
            URI server = URI.create(client.getMasterUrl().toString());
            answers.put(
                    "1.2.1",
                    PRIVATE.stream().filter(path -> nobody.see(server.resolve(path))).toList());
            answers.put(
                    "2.2",
                    members.stream()
                            .filter(each ->
                                    !each.getScheme().equals("https")
                                            || nobody.talkTo(address(each)))
                            .map(URI::toString)
                            .toList());
            answers.put("4.2.1", answering(agents, nobody));
            answers.put("4.2.2", answering(agents, scheduler));
        }
        return answers;
    }

    /** A sound certificate of this cluster, whose user has no right to nodes. */
    private SingleCertificateKeyManager schedulersIdentity() {
        Path clients = directory.resolve("pki/clients");
        return SingleCertificateKeyManager.load(
                clients.resolve("scheduler.conf.crt"), clients.resolve("scheduler.conf.key"));
    }

    private List<String> unaudited() {
        Path policy = directory.resolve("audit-policy.yaml");
        return Files.exists(policy) && Files.exists(directory.resolve("logs/audit.log"))
                ? List.of()
                : List.of(policy.toString());
    }

    private List<String> unencrypted() {
        Path file = directory.resolve("pki/encryption.yaml");
        return ReloadingEncryptionConfig.read(file).encrypts("secrets") ? List.of() : List.of(file.toString());
    }

    private List<String> plainSecrets() {
        var plain = new ArrayList<String>();
        String last = null;
        KeyValueStore.RangeResult page;
        do {
            page = store.list(SECRETS, last, PAGE, 0);
            for (var entry : page.entries()) {
                if (EncryptionConfigEditor.of(entry.value()) == null) {
                    plain.add(entry.key().substring(SECRETS.length()));
                }
                last = entry.key();
            }
        } while (page.more());
        return plain;
    }

    /** Tries them at an address of this machine that other machines may know. */
    private List<String> exposedPorts() throws IOException {
        var exposed = new ArrayList<String>();
        for (var network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            for (var address : Collections.list(network.getInetAddresses())) {
                if (address.isLoopbackAddress() || address.isLinkLocalAddress()) {
                    continue;
                }
                for (int port : internalPorts) {
                    var place = new InetSocketAddress(address, port);
                    if (isReached(place)) {
                        exposed.add("port " + port);
                    }
                }
            }
        }
        return exposed.stream().distinct().toList();
    }

    private static boolean isReached(InetSocketAddress place) {
        try (var socket = new Socket()) {
            socket.connect(place, CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private List<String> outdated(List<AgentEndpoint> agents) {
        var servers = new ArrayList<URI>(members);
        servers.add(URI.create(client.getMasterUrl().toString()));
        agents.forEach(agent -> servers.add(agent.address()));
        return servers.stream()
                .filter(each -> TlsProbe.takesOutdated(address(each)))
                .map(URI::getAuthority)
                .toList();
    }

    private static InetSocketAddress address(URI server) {
        return new InetSocketAddress(server.getHost(), server.getPort());
    }

    private static List<String> answering(List<AgentEndpoint> agents, AnonymousProbe strangers) {
        return agents.stream()
                .filter(agent -> strangers.see(agent.address().resolve("/pods")))
                .map(AgentEndpoint::node)
                .toList();
    }
}
