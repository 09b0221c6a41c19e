package dev.kaptan.gateway.webhook;

import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.ProxyEnvironment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The server of a kubeconfig file, which takes JSON. */
public final class KubeconfigWebhookClient {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final long LONGEST_ANSWER = 1 << 20;

    private final WebhookKubeconfig server;
    private final ProxyEnvironment proxies;

    /** It has a thread: a file that is read and not used costs none. */
    private @Nullable HttpClient client;

    private KubeconfigWebhookClient(WebhookKubeconfig server, ProxyEnvironment proxies) {
        this.server = server;
        this.proxies = proxies;
    }

    /**
     * The server that a kubeconfig names today.
     *
     * @throws IllegalArgumentException likewise, where it cannot be used now
     */
    public static Supplier<KubeconfigWebhookClient> follow(Path kubeconfig, ConfigFileWatcher files) {
        return files.follow(
                List.of(kubeconfig),
                KubeconfigWebhookClient::files,
                _ -> read(kubeconfig),
                ReloadListener.NONE);
    }

    /** The kubeconfig and the files of certificates that it names. */
    public List<Path> files() {
        return server.files();
    }

    /**
     * @throws IllegalArgumentException naming the file and the field, where it cannot be used
     */
    public static KubeconfigWebhookClient read(Path kubeconfig) {
        return read(kubeconfig, ProxyEnvironment.OF_PROCESS);
    }

    static KubeconfigWebhookClient read(Path kubeconfig, ProxyEnvironment proxies) {
        return new KubeconfigWebhookClient(WebhookKubeconfig.read(kubeconfig), proxies);
    }

    /**
     * Its answer, whatever it says.
     *
     * @throws IOException where there is none in time, or one above 1 MiB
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
        return BoundedHttpCall.send(client(), request.build(), LONGEST_ANSWER, timeout);
    }

    private synchronized HttpClient client() {
        HttpClient known = client;
        if (known == null) {
            known =
                    HttpClient.newBuilder()
                            .connectTimeout(CONNECT)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .proxy(proxies)
                            .sslContext(server.tls())
                            .build();
            client = known;
        }
        return known;
    }
}
