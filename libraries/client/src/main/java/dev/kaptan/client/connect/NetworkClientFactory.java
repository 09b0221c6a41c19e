package dev.kaptan.client.connect;

import dev.kaptan.service.httpclient.ReconnectingHttpClient;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Creates the HTTP client of one Kubernetes client. It replaces a silent connection, as client-go's
 * health check does, and releases its connections when it is closed.
 */
final class NetworkClientFactory extends JdkHttpClientFactory {

    private final Duration silence;
    private final List<HttpClient> built = new CopyOnWriteArrayList<>();

    NetworkClientFactory(Duration silence) {
        this.silence = silence;
    }

    @Override
    protected HttpClient.Builder createNewHttpClientBuilder() {
        return ReconnectingHttpClient.forStreams(
                super.createNewHttpClientBuilder(), silence, built::add);
    }

    /** fabric8 stops only the executor, and leaves the connections to the garbage collector. */
    @Override
    protected void closeHttpClient(JdkHttpClientImpl client) {
        built.forEach(HttpClient::shutdownNow);
        super.closeHttpClient(client);
    }
}
