package dev.kaptan.gateway.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.tls.SystemAuthorities;
import dev.kaptan.service.tls.TlsContexts;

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
public record ComponentHealthChecker(LocalEndpoints local, Map<String, URI> healthUrls)
        implements ComponentHealthReader {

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
        var tls = TlsContexts.client(null, SystemAuthorities.trustManager());
        try (var client =
                        EnvironmentProxySelector.NONE.client(tls).connectTimeout(TIMEOUT).build();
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

    private ComponentCheckResult check(HttpClient client, String name, URI url) {
        var direct = local.health(name);
        if (direct != null) {
            return result(name, direct.code(), direct.body());
        }
        try {
            var request = HttpRequest.newBuilder(url).build();
            var response = BoundedHttpCall.send(client, request, MAX_RESPONSE_BYTES, TIMEOUT);
            return result(name, response.statusCode(), response.body());
        } catch (IOException e) {
            return unreachable(
                    name, url, e.getMessage() == null ? "connection refused" : e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unreachable(name, url, "interrupted");
        }
    }

    /** A healthy component has the same message as upstream's. */
    private static ComponentCheckResult result(String name, int code, byte[] body) {
        return new ComponentCheckResult(
                name, code == 200, code == 200 ? "ok" : new String(body, UTF_8).strip());
    }

    private static ComponentCheckResult unreachable(String name, URI url, String reason) {
        return new ComponentCheckResult(name, false, "Get \"%s\": %s".formatted(url, reason));
    }
}
