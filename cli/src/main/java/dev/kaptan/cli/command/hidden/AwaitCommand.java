package dev.kaptan.cli.command.hidden;

import dev.kaptan.client.connect.ClientConfigReader;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.run.UiLoginLinkFactory;
import dev.kaptan.standalone.run.status.ClusterReadiness;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;

/**
 * Waits until an API server and the requested number of nodes are ready. Used as a Docker Compose
 * startup dependency and as a Helm test.
 */
@Command(name = "await", hidden = true)
public final class AwaitCommand implements Callable<Integer> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A node renews its Lease every ten seconds. */
    private static final Duration LEASE_AGE = Duration.ofSeconds(12);

    @Option(names = "--kubeconfig", required = true)
    private @Nullable Path kubeconfig;

    @Option(names = "--server", description = "The API server's URL in this network")
    private @Nullable String server;

    @Option(names = "--login", description = "Print how to sign in at the URL in the kubeconfig")
    private boolean login;

    @Option(names = "--apply", description = "A file of objects to apply once the API is ready")
    private @Nullable Path manifest;

    @Option(names = "--nodes", defaultValue = "0")
    private int nodes;

    @Option(names = "--seconds", defaultValue = "300")
    private int seconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (kubeconfig == null) {
            throw new UserException("--kubeconfig is missing");
        }
        var deadline = Deadline.in(Duration.ofSeconds(seconds));
        try (var client = ApiClientFactory.client(kubeconfig, server)) {
            for (var pending = pending(client); pending != null; pending = pending(client)) {
                if (!deadline.pause(POLL_INTERVAL)) {
                    throw new StartupException(
                            "%s is not ready after %d s".formatted(pending, seconds), null);
                }
            }
            if (manifest != null) {
                ManifestParser.parse(manifest.toString(), FileLimit.MANIFEST.readString(manifest))
                        .forEach(each -> each.apply(client, "default", "kaptan"));
            }
            if (login) {
                printLogin(
                        client,
                        ClientConfigReader.read(new Credentials.Kubeconfig(kubeconfig, null))
                                .getMasterUrl());
            }
        }
        return 0;
    }

    private static void printLogin(KubernetesClient client, String url) {
        System.out.printf(
                """
                Kaptan is up: the API is at %1$s
                Sign in with this one-time link, which opens the web UI: %2$s
                Then open Swagger UI: %1$sswagger-ui
                """,
                url, UiLoginLinkFactory.create(client, url));
    }

    /** Returns what is not ready, or null. */
    private @Nullable String pending(KubernetesClient client) {
        try {
            if (client.raw(ApiClientFactory.READYZ_PATH) == null) {
                return client.getMasterUrl().toString();
            }
            return nodes == 0
                            || client.nodes().list().getItems().stream()
                                            .filter(node -> isReady(client, node))
                                            .count()
                                    >= nodes
                    ? null
                    : "a node";
        } catch (KubernetesClientException e) {
            ClusterReadiness.requireOwnStore(e);
            return "%s (%s)".formatted(client.getMasterUrl(), e.getMessage());
        }
    }

    /**
     * After a restart, a Node is Ready by its earlier status until its Lease has expired. The
     * status has to do for a client that may not read Leases, such as the chart's test.
     */
    private static boolean isReady(KubernetesClient client, Node node) {
        if (!Readiness.isNodeReady(node)) {
            return false;
        }
        try {
            var lease =
                    client.leases()
                            .inNamespace("kube-node-lease")
                            .withName(node.getMetadata().getName())
                            .get();
            var renewed = lease == null ? null : lease.getSpec().getRenewTime();
            return renewed != null && renewed.toInstant().plus(LEASE_AGE).isAfter(Instant.now());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return true;
            }
            throw e;
        }
    }
}
