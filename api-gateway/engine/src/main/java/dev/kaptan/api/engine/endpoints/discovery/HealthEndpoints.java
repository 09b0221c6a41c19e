package dev.kaptan.api.engine.endpoints.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Serves {@code /healthz}, {@code /livez} and {@code /readyz} in upstream's text format. */
final class HealthEndpoints {

    /** The checks that {@code /livez} runs: those that a restart might fix. */
    private static final Set<String> LIVENESS_CHECKS =
            Set.of(HealthCheckRunner.PING, HealthCheckRunner.STORE);

    private static final Set<String> READINESS_ONLY_CHECKS =
            Set.of(
                    HealthCheckRunner.KMS_PROVIDERS,
                    HealthCheckRunner.DISK_SPACE,
                    HealthCheckRunner.SHUTDOWN);

    private final HealthCheckRunner checks;

    HealthEndpoints(HealthCheckRunner checks) {
        this.checks = checks;
    }

    /**
     * Runs an endpoint's checks and returns the response.
     *
     * @param endpoint {@code healthz}, {@code livez} or {@code readyz}
     * @param only the name of a single check; empty for all
     */
    Document serve(String endpoint, String only, QueryParameters query) {
        var excluded = query.all("exclude");
        List<HealthCheck> requested =
                checks.of(name ->
                        belongs(name, endpoint)
                                && (only.isEmpty() || name.equals(only))
                                && !excluded.contains(name));
        if (!only.isEmpty() && requested.isEmpty()) {
            throw ApiException.unknownPath();
        }
        boolean healthy = requested.stream().allMatch(HealthCheck::passed);
        boolean verbose = query.values().containsKey("verbose") || !healthy;
        return text(healthy ? 200 : 500, verbose ? lines(endpoint, requested, healthy) : "ok");
    }

    /** Runs all checks and returns their results as Prometheus gauges (KEP-3466). */
    Document serviceLevelIndicators() {
        var text =
                new StringBuilder(
"""
# HELP kubernetes_healthcheck The result of a health check: 1 if it passed.
# TYPE kubernetes_healthcheck gauge
""");
        for (HealthCheck check : checks.of(name -> true)) {
            for (String endpoint : List.of("healthz", "livez", "readyz")) {
                if (belongs(check.name(), endpoint)) {
                    text.append(
                            "kubernetes_healthcheck{name=\"%s\",type=\"%s\"} %s\n"
                                    .formatted(check.name(), endpoint, check.passed() ? 1 : 0));
                }
            }
        }
        return new Document(
                200,
                "text/plain; version=0.0.4; charset=utf-8",
                Content.of(text.toString().getBytes(UTF_8)),
                List.of(),
                Map.of());
    }

    private static boolean belongs(String check, String endpoint) {
        return switch (endpoint) {
            case "livez" -> LIVENESS_CHECKS.contains(check);
            case "healthz" -> !READINESS_ONLY_CHECKS.contains(check);
            default -> true;
        };
    }

    private static String lines(String endpoint, List<HealthCheck> checks, boolean healthy) {
        var text = new StringBuilder();
        for (HealthCheck check : checks) {
            text.append(check.passed() ? "[+]" : "[-]").append(check.name());
            text.append(check.passed() ? " ok\n" : " failed: " + check.failure() + "\n");
        }
        return text.append(endpoint)
                .append(healthy ? " check passed\n" : " check failed\n")
                .toString();
    }

    static Document text(int code, String text) {
        return new Document(
                code,
                "text/plain; charset=utf-8",
                Content.of(text.getBytes(UTF_8)),
                List.of(),
                Map.of("X-Content-Type-Options", "nosniff"));
    }
}
