package dev.kaptan.cli.cluster;

import dev.kaptan.cli.relay.ApiServerRelay;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Tells a joined machine of all API servers of its cluster, and remembers them in the file {@code
 * api-servers}: the one that it joined by may be gone at its next start.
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
        this.client = ApiConnection.open(new Credentials.Kubeconfig(kubeconfig), "api-servers");
        this.thread = Thread.ofVirtual().name("api-servers").start(this::follow);
    }

    private static Path file(Path dataDirectory) {
        return dataDirectory.resolve("api-servers");
    }

    /**
     * @param joined the server that the machine joined by
     */
    public static List<URI> remembered(Path dataDirectory, String joined) throws IOException {
        var file = file(dataDirectory);
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(URI::create).toList()
                : List.of(URI.create(joined));
    }

    /** Keeps the relay's servers those of the cluster until it is closed. */
    public static ApiServerDiscovery follow(Path dataDirectory, ApiServerRelay relay, Path kubeconfig) {
        return new ApiServerDiscovery(dataDirectory, relay, kubeconfig);
    }

    private void follow() {
        try {
            while (true) {
                look();
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        try {
            var found = find(client);
            if (!found.isEmpty() && !Set.copyOf(found).equals(Set.copyOf(relay.servers()))) {
                relay.use(found);
                write(file, found);
            }
        } catch (KubernetesClientException | IOException e) {
            LOG.debug("the API servers stay those of before: {}", e.getMessage());
        }
    }

    /**
     * Remembers the servers of a cluster that the machine has just joined. If they cannot be asked,
     * the machine has joined all the same, and asks again when it runs.
     *
     * @param kubeconfig of the machine's node
     */
    public static void remember(Path dataDirectory, Path kubeconfig) {
        try (var client = ApiConnection.open(new Credentials.Kubeconfig(kubeconfig), "join")) {
            var found = find(client);
            if (!found.isEmpty()) {
                write(file(dataDirectory), found);
            }
        } catch (KubernetesClientException | IOException e) {
            LOG.warn("the cluster's other API servers are not known yet: {}", e.getMessage());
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
                .map(each -> URI.create("https://" + each + ":" + port))
                .toList();
    }

    /** The file appears whole. */
    private static void write(Path file, List<URI> servers) throws IOException {
        var scratch = file.resolveSibling("api-servers.new");
        Files.write(scratch, servers.stream().map(URI::toString).toList());
        Files.move(scratch, file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void close() {
        thread.interrupt();
        client.close();
    }
}
