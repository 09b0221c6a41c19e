package dev.kaptan.standalone.run;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.relay.ApiServerRelay;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Discovers the cluster's API servers and saves them in the file {@code api-servers}. A joined node
 * needs the list because the server that it joined through may be gone at its next start.
 */
public final class ApiServerDiscovery implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerDiscovery.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final Path file;
    private final ApiServerRelay relay;
    private final KubernetesClient client;
    private final Thread thread;

    private ApiServerDiscovery(Path dataDirectory, ApiServerRelay relay, Path kubeconfig) {
        this.file = file(dataDirectory);
        this.relay = relay;
        this.client =
                KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "api-servers");
        this.thread = Thread.ofVirtual().name("api-servers").start(this::poll);
    }

    private static Path file(Path dataDirectory) {
        return new DataDirectoryLayout(dataDirectory).apiServers();
    }

    /**
     * Returns the saved API servers, or the join server if none are saved.
     *
     * @param joinServer the server that the node used to join
     */
    public static List<URI> readSaved(Path dataDirectory, String joinServer) throws IOException {
        var file = file(dataDirectory);
        return Files.exists(file)
                ? FileLimit.SETTINGS.readLines(file).stream().map(Urls::parse).toList()
                : List.of(Urls.parse(joinServer));
    }

    /** Keeps the relay's server list in sync with the cluster's API servers until closed. */
    public static ApiServerDiscovery poll(
            Path dataDirectory, ApiServerRelay relay, Path kubeconfig) {
        return new ApiServerDiscovery(dataDirectory, relay, kubeconfig);
    }

    private void poll() {
        try {
            while (true) {
                refresh();
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void refresh() {
        try {
            var found = find(client);
            if (!found.isEmpty() && !Set.copyOf(found).equals(Set.copyOf(relay.servers()))) {
                relay.setServers(found);
                write(file, found);
            }
        } catch (KubernetesClientException | IOException e) {
            LOG.debug(
                    "Failed to refresh the list of API servers, keeping the previous one: {}",
                    e.getMessage());
        }
    }

    /**
     * Saves the API servers of a cluster that this node has just joined. If the request fails, the
     * join still succeeds and the node retries when it runs.
     *
     * @param kubeconfig the node's kubeconfig
     */
    public static void discoverAndSave(Path dataDirectory, Path kubeconfig) {
        try (var client =
                KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "join")) {
            var found = find(client);
            if (!found.isEmpty()) {
                write(file(dataDirectory), found);
            }
        } catch (KubernetesClientException | IOException e) {
            LOG.warn("Failed to discover the cluster's other API servers: {}", e.getMessage());
        }
    }

    private static List<URI> find(KubernetesClient client) {
        return client
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withField("metadata.name", "kubernetes")
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> servers(slice).stream())
                .toList();
    }

    static List<URI> servers(EndpointSlice slice) {
        int port = slice.getPorts().getFirst().getPort();
        return slice.getEndpoints().stream()
                .flatMap(each -> each.getAddresses().stream())
                .filter(each -> !each.startsWith("127."))
                .map(each -> Urls.parse("https://" + each + ":" + port))
                .toList();
    }

    /** Writes the file atomically. */
    private static void write(Path file, List<URI> servers) throws IOException {
        DurableFiles.write(
                file, servers.stream().map(server -> server + "\n").collect(Collectors.joining()));
    }

    @Override
    public void close() {
        thread.interrupt();
        client.close();
    }
}
