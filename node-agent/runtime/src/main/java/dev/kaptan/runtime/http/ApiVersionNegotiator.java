package dev.kaptan.runtime.http;

import com.fasterxml.jackson.databind.json.JsonMapper;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Supplier;

/**
 * The version of the Docker Engine API that requests name. Engines refuse versions that are too old
 * or too new for them, and change their answers from version to version: the newest one that Kaptan
 * was tried with is asked for, or what the engine has that is nearest.
 */
final class ApiVersionNegotiator {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final int newest;
    private volatile @Nullable String prefix;

    /**
     * @param newest minor number of version 1; 0 to name none
     */
    ApiVersionNegotiator(int newest) {
        this.newest = newest;
        this.prefix = newest == 0 ? "" : null;
    }

    /**
     * What paths begin with.
     *
     * @param ask the engine's answer to {@code GET /version}; asked for once
     */
    String prefix(Supplier<EngineResponse> ask) {
        var known = prefix;
        if (known == null) {
            known = chosen(ask.get());
            prefix = known;
        }
        return known;
    }

    private String chosen(EngineResponse reply) {
        if (reply.getStatusCode() != 200) {
            return "";
        }
        try {
            var answer = JSON.readTree(reply.getBody());
            int most = minor(answer.path("ApiVersion").asText());
            int least = minor(answer.path("MinAPIVersion").asText());
            return most == 0 ? "" : "/v1." + Math.clamp(newest, Math.min(least, most), most);
        } catch (IOException e) {
            return "";
        }
    }

    private static int minor(String version) {
        return version.matches("1\\.\\d{1,4}") ? Integer.parseInt(version.substring(2)) : 0;
    }

    /** The engine was replaced by another release if it refuses what it has agreed to. */
    void check(int status, String words) {
        if (newest != 0 && status == 400 && words.contains("API version")) {
            prefix = null;
        }
    }
}
