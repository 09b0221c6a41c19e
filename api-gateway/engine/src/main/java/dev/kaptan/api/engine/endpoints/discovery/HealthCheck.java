package dev.kaptan.api.engine.endpoints.discovery;

/**
 * The result of one health check, shown as a line of {@code /readyz?verbose}.
 *
 * @param failure the error message; empty if the check passes
 */
public record HealthCheck(String name, String failure) {

    public boolean passed() {
        return failure.isEmpty();
    }
}
