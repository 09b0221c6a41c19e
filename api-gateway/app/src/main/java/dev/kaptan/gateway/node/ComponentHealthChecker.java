package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.registry.componentstatus.ComponentHealthReader;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import static java.nio.charset.StandardCharsets.UTF_8;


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
 * Asks the health pages of components, all at the same time.
 *
 * @param pages by the names of the components
 */
public record ComponentHealthChecker(Map<String, URI> pages) implements ComponentHealthReader {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long LONGEST_ANSWER = 1 << 20;

    public ComponentHealthChecker {
        pages = Map.copyOf(pages);
    }

    @Override
    public List<ComponentCheckResult> read() {
        if (pages.isEmpty()) {
            return List.of();
        }
        try (var client = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var asked =
                    pages.entrySet().stream()
                            .map(page ->
                                    CompletableFuture.supplyAsync(
                                            () -> ask(client, page.getKey(), page.getValue()),
                                            threads))
                            .toList();
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }

    private static ComponentCheckResult ask(HttpClient client, String name, URI page) {
        try {
            var request = HttpRequest.newBuilder(page).build();
            var answer = BoundedHttpCall.send(client, request, LONGEST_ANSWER, PATIENCE);
            return answer.statusCode() == 200
                    ? new ComponentCheckResult(name, true, "ok") // as upstream's own say
                    : new ComponentCheckResult(name, false, new String(answer.body(), UTF_8).strip());
        } catch (IOException e) {
            return silent(
                    name, page, e.getMessage() == null ? "connection refused" : e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return silent(name, page, "interrupted");
        }
    }

    private static ComponentCheckResult silent(String name, URI page, String reason) {
        return new ComponentCheckResult(name, false, "Get \"%s\": %s".formatted(page, reason));
    }
}
