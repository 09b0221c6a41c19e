package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends raw HTTP requests to the API server of a kubeconfig and returns responses as text. */
final class RawApiClient implements AutoCloseable {

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final Set<Integer> IGNORED_CODES = Set.of(NOT_FOUND, CONFLICT);
    private static final long TIMEOUT_SECONDS = 60;

    private final KubernetesClient client;
    private final String server;

    private RawApiClient(KubernetesClient client) {
        this.client = client;
        this.server = client.getMasterUrl().toString().replaceAll("/+$", "");
    }

    /** Opens a client from {@code --kubeconfig}, or else from KUBECONFIG. */
    static RawApiClient open(String file) {

        if (file.isEmpty()) {
            throw new IllegalArgumentException("specify --kubeconfig=FILE or set KUBECONFIG");
        }
        return open(Path.of(file));
    }

    static RawApiClient open(Path kubeconfig) {
        return new RawApiClient(
                KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "benchmark"));
    }

    KubernetesClient client() {
        return client;
    }

    String get(String path) {
        return send(builder(path).setHeader("Accept", "application/json").build());
    }

    String post(String path, String body) {
        return send(builder(path).method("POST", "application/json", body).build());
    }

    String delete(String path) {
        return send(builder(path).method("DELETE", "application/json", "").build());
    }

    /** Runs a create or delete, ignoring 409 Conflict and 404 Not Found. */
    void ignoringNotFoundOrConflict(Runnable request) {
        try {
            request.run();
        } catch (RequestFailedException failedException) {
            if (!IGNORED_CODES.contains(failedException.code)) {
                throw failedException;
            }
        }
    }

    private HttpRequest.Builder builder(String path) {
        return client.getHttpClient().newHttpRequestBuilder().uri(server + path);
    }

    private String send(HttpRequest request) {
        try {
            HttpResponse<String> response = await(request, String.class);
            if (!response.isSuccessful()) {
                throw new RequestFailedException(
                        response.code(), request.method() + " " + request.uri(), response.body());
            }
            return response.body();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", stopped);
        }
    }

    private <T> HttpResponse<T> await(HttpRequest request, Class<T> type)
            throws InterruptedException {
        try {
            return client.getHttpClient()
                    .sendAsync(request, type)
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            throw new IllegalStateException(request.method() + " " + request.uri(), failed);
        }
    }

    @Override
    public void close() {
        client.close();
    }

    /** Thrown when the API server returns an error status. */
    static final class RequestFailedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final int code;

        RequestFailedException(int code, String request, String body) {
            super(request + ": " + code + " " + body);
            this.code = code;
        }
    }
}
