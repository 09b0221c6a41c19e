package dev.kaptan.gateway.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.registry.componentstatus.ComponentHealthReader;
import dev.kaptan.service.httpclient.BoundedHttpCall;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/**
 * Checks the health endpoints of components concurrently.
 *
 * @param healthUrls the health URLs by component name
 */
public record ComponentHealthChecker(Map<String, URI> healthUrls) implements ComponentHealthReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long MAX_RESPONSE_BYTES = 1 << 20;

    public ComponentHealthChecker {
        healthUrls = Map.copyOf(healthUrls);
    }

    @Override
    public List<ComponentCheckResult> read() {
        if (healthUrls.isEmpty()) {
            return List.of();
        }
        try (var client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var requested =
                    healthUrls.entrySet().stream()
                            .map(url ->
                                    CompletableFuture.supplyAsync(
                                            () -> check(client, url.getKey(), url.getValue()),
                                            threads))
                            .toList();
            return requested.stream().map(CompletableFuture::join).toList();
        }
    }

    private static ComponentCheckResult check(HttpClient client, String name, URI url) {
        try {
            var request = HttpRequest.newBuilder(url).build();
            var response = BoundedHttpCall.send(client, request, MAX_RESPONSE_BYTES, TIMEOUT);
            return response.statusCode() == 200
                    ? new ComponentCheckResult(
                            name, true, "ok") // the same message as upstream's components
                    : new ComponentCheckResult(
                            name, false, new String(response.body(), UTF_8).strip());
        } catch (IOException e) {
            return unreachable(
                    name, url, e.getMessage() == null ? "connection refused" : e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unreachable(name, url, "interrupted");
        }
    }

    private static ComponentCheckResult unreachable(String name, URI url, String reason) {
        return new ComponentCheckResult(name, false, "Get \"%s\": %s".formatted(url, reason));
    }
}
