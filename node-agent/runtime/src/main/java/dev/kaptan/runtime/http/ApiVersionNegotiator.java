package dev.kaptan.runtime.http;

import com.fasterxml.jackson.databind.json.JsonMapper;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Supplier;

/**
 * Negotiates the Docker Engine API version. Engines reject versions that are too old or too new,
 * and their responses differ between versions. Uses the newest version that Kaptan was tested with,
 * or the closest one that the engine supports.
 */
final class ApiVersionNegotiator {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final int newest;
    private volatile @Nullable String prefix;

    /**
     * Creates the negotiator.
     *
     * @param newest the highest minor version of API 1.x to use; 0 for unversioned paths
     */
    ApiVersionNegotiator(int newest) {
        this.newest = newest;
        this.prefix = newest == 0 ? "" : null;
    }

    /**
     * Returns the version prefix for request paths, negotiating it on first use.
     *
     * @param versionRequest sends {@code GET /version} and returns the response
     */
    String prefix(Supplier<EngineResponse> versionRequest) {
        var known = prefix;
        if (known == null) {
            known = negotiate(versionRequest.get());
            prefix = known;
        }
        return known;
    }

    private String negotiate(EngineResponse engineResponse) {
        if (engineResponse.getStatusCode() != 200) {
            return "";
        }
        try {
            var response = JSON.readTree(engineResponse.getBody());
            int max = minor(response.path("ApiVersion").asText());
            int min = minor(response.path("MinAPIVersion").asText());
            return max == 0 ? "" : "/v1." + Math.clamp(newest, Math.min(min, max), max);
        } catch (IOException e) {
            return "";
        }
    }

    private static int minor(String version) {
        return version.matches("1\\.\\d{1,4}") ? Integer.parseInt(version.substring(2)) : 0;
    }

    /**
     * Forces a new negotiation if the engine rejects the API version, as it may after an upgrade.
     */
    void check(int status, String message) {
        if (newest != 0 && status == 400 && message.contains("API version")) {
            prefix = null;
        }
    }
}
