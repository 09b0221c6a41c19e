package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;
import static java.nio.charset.StandardCharsets.UTF_8;


import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code /healthz}, {@code /livez} and {@code /readyz} in upstream's text form. */
final class HealthEndpoints {

    /** What a restart may cure; upstream has the plug-ins here, too. */
    private static final Set<String> OF_LIFE = Set.of(HealthChecks.PING, HealthChecks.STORE);

    private static final Set<String> OF_READINESS =
            Set.of(HealthChecks.PLUGINS, HealthChecks.SHUTDOWN);

    private final HealthChecks checks;

    HealthEndpoints(HealthChecks checks) {
        this.checks = checks;
    }

    /**
     * @param endpoint {@code healthz}, {@code livez} or {@code readyz}
     * @param only the one check asked for, empty for all
     */
    Document serve(String endpoint, String only, QueryParameters query) {
        var excluded = query.all("exclude");
        List<HealthCheck> asked =
                checks.of(name ->
                        belongs(name, endpoint)
                                && (only.isEmpty() || name.equals(only))
                                && !excluded.contains(name));
        if (!only.isEmpty() && asked.isEmpty()) {
            throw ApiException.unknownPath();
        }
        boolean healthy = asked.stream().allMatch(HealthCheck::passed);
        boolean verbose = query.values().containsKey("verbose") || !healthy;
        return text(healthy ? 200 : 500, verbose ? lines(endpoint, asked, healthy) : "ok");
    }

    private static boolean belongs(String check, String endpoint) {
        return switch (endpoint) {
            case "livez" -> OF_LIFE.contains(check);
            case "healthz" -> !OF_READINESS.contains(check);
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
