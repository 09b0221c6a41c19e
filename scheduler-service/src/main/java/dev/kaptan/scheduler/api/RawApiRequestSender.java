package dev.kaptan.scheduler.api;

import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests that the typed client does not support, using its connection and credentials. */
final class RawApiRequestSender {

    private static final long RESPONSE_TIMEOUT_SECONDS = 30;

    private final KubernetesClient client;
    private final String server;

    RawApiRequestSender(KubernetesClient client) {
        this.client = client;
        this.server = client.getMasterUrl().toString().replaceAll("/+$", "");
    }

    /** Sends a request and returns once the API server has accepted it. */
    void send(String method, String path, String contentType, String body) {
        var http = client.getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(server + path)
                        .setHeader("Accept", "application/json")
                        .method(method, contentType, body)
                        .build();
        var response = await(http.sendAsync(request, String.class));
        if (!response.isSuccessful()) {
            var status = FailureMessage.status(client, response.body());
            throw new ApiRequestException(
                    response.code(),
                    status == null || status.getMessage() == null
                            ? response.body()
                            : status.getMessage());
        }
    }

    private static HttpResponse<String> await(CompletableFuture<HttpResponse<String>> pending) {
        try {
            return pending.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new ApiRequestException(0, String.valueOf(failed.getCause()));
        } catch (TimeoutException late) {
            pending.cancel(true);
            throw new ApiRequestException(
                    0, "no response within " + RESPONSE_TIMEOUT_SECONDS + " s");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new ApiRequestException(0, "interrupted");
        }
    }
}
