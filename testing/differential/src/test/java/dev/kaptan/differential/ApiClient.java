package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.service.tls.TlsContexts;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import javax.net.ssl.SSLContext;

/** Sends requests to one API server as the cluster administrator. Thread-safe. */
public final class ApiClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final HttpClient http;
    private final String server;
    private final String token;

    /**
     * @param token a bearer token, or empty if the server needs none
     */
    public ApiClient(String server, String token) {
        this(server, token, TlsContexts.insecure());
    }

    ApiClient(String server, String token, SSLContext tls) {
        http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(tls)
                        .executor(Runnable::run)
                        .build();
        this.server = server;
        this.token = token;
    }

    /**
     * @throws UncheckedIOException if there is no response
     */
    public Response send(Request request) {
        var builder =
                HttpRequest.newBuilder(URI.create(server + request.path()))
                        .method(
                                request.method(),
                                HttpRequest.BodyPublishers.ofString(request.body()))
                        .header("Content-Type", request.contentType())
                        .header("Accept", request.accept())
                        .header("User-Agent", "differential")
                        .timeout(TIMEOUT);
        if (!token.isEmpty()) {
            builder.header("Authorization", "Bearer " + token);
        }
        try {
            var response = http.send(builder.build(), HttpResponse.BodyHandlers.ofByteArray());
            return new Response(
                    response.statusCode(),
                    response.headers().allValues("Warning"),
                    parse(response.body()));
        } catch (IOException e) {
            throw new UncheckedIOException(request.method() + " " + server + request.path(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static JsonNode parse(byte[] body) {
        try {
            return Json.parse(body);
        } catch (MalformedBodyException notJson) {
            return JsonNodeFactory.instance.stringNode(new String(body, StandardCharsets.UTF_8));
        }
    }

    /** Waits until a GET of the path succeeds. */
    public void awaitSuccess(String path) {
        Polling.await(server + path)
                .pollInterval(Duration.ofMillis(100))
                .ignoreException(UncheckedIOException.class)
                .until(() -> send(Request.get(path)).isSuccess());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
