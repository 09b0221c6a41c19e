package dev.kaptan.gateway.webhook;

import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.httpclient.ReconnectingHttpClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Posts JSON to the webhook that a kubeconfig file describes. */
public final class KubeconfigWebhookClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final long MAX_RESPONSE_BYTES = 1 << 20;

    private final WebhookKubeconfig server;
    private final EnvironmentProxySelector proxies;

    /** Created lazily, because it owns a thread and the webhook may never be called. */
    private @Nullable HttpClient client;

    private KubeconfigWebhookClient(WebhookKubeconfig server, EnvironmentProxySelector proxies) {
        this.server = server;
        this.proxies = proxies;
    }

    /**
     * Returns a supplier of the client for the kubeconfig's current content.
     *
     * @throws IllegalArgumentException naming the file and field, if the kubeconfig is invalid now
     */
    public static Supplier<KubeconfigWebhookClient> watch(
            Path kubeconfig, ConfigFileWatcher files) {
        return files.watch(
                List.of(kubeconfig),
                KubeconfigWebhookClient::files,
                _ -> read(kubeconfig),
                ReloadListener.NONE);
    }

    /** Returns the kubeconfig and the certificate files that it refers to. */
    public List<Path> files() {
        return server.files();
    }

    /**
     * Creates a client from a kubeconfig file.
     *
     * @throws IllegalArgumentException naming the file and field, if the kubeconfig is invalid
     */
    public static KubeconfigWebhookClient read(Path kubeconfig) {
        return read(kubeconfig, EnvironmentProxySelector.FROM_PROCESS_ENV);
    }

    static KubeconfigWebhookClient read(Path kubeconfig, EnvironmentProxySelector proxies) {
        return new KubeconfigWebhookClient(WebhookKubeconfig.read(kubeconfig), proxies);
    }

    /**
     * Posts JSON and returns the response, whatever its status.
     *
     * @throws IOException if there is no response in time or it exceeds 1 MiB
     */
    public HttpResponse<byte[]> post(byte[] json, Duration timeout)
            throws IOException, InterruptedException {
        var request =
                proxies.request(server.uri())
                        .header("Content-Type", "application/json")
                        .header("Accept", "application/json")
                        .POST(BodyPublishers.ofByteArray(json));
        String credentials = server.credentials();
        if (!credentials.isEmpty()) {
            request.header("Authorization", credentials);
        }
        return BoundedHttpCall.send(client(), request.build(), MAX_RESPONSE_BYTES, timeout);
    }

    private synchronized HttpClient client() {
        HttpClient known = client;
        if (known == null) {
            known =
                    ReconnectingHttpClient.forCalls(proxies, server.tls())
                            .connectTimeout(CONNECT_TIMEOUT)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .build();
            client = known;
        }
        return known;
    }
}
