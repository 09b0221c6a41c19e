package dev.kaptan.client.connect;

import dev.kaptan.service.httpclient.ReconnectingHttpClient;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;

import java.net.http.HttpClient;
import java.time.Duration;

/** Creates HTTP clients that replace a silent connection, as client-go's health check does. */
final class NetworkClientFactory extends JdkHttpClientFactory {

    private final Duration silence;

    NetworkClientFactory(Duration silence) {
        this.silence = silence;
    }

    @Override
    protected HttpClient.Builder createNewHttpClientBuilder() {
        return ReconnectingHttpClient.forStreams(super.createNewHttpClientBuilder(), silence);
    }
}
