package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.http.EngineAddress;
import dev.kaptan.runtime.http.EngineHttpClient;
import dev.kaptan.runtime.http.EngineResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The clients for a Docker engine: docker-java's commands, and plain HTTP where it has no suitable
 * command.
 *
 * @param podman whether the engine is Podman, once that is known
 * @param info its last response to {@code GET /info}
 */
record DockerEngineClient(
        DockerClient commands,
        EngineHttpClient http,
        ObjectMapper json,
        AtomicReference<@Nullable Boolean> podman,
        AtomicReference<@Nullable JsonNode> info) {

    /**
     * The newest Docker API version to use, 1.51. It belongs to Docker 28.5, the newest that Debian
     * ships.
     */
    private static final int NEWEST_API = 51;

    static DockerEngineClient at(DockerSettings settings, ScheduledExecutorService watchdog) {
        return at(settings.engine(), settings.callTimeout(), settings.concurrentCalls(), watchdog);
    }

    static DockerEngineClient at(
            EngineAddress engine,
            Duration callTimeout,
            int concurrentCalls,
            ScheduledExecutorService watchdog) {
        var http = new EngineHttpClient(engine, callTimeout, concurrentCalls, watchdog, NEWEST_API);
        DockerClientConfig config = new IsolatedDockerClientConfig(engine);
        return new DockerEngineClient(
                DockerClientImpl.getInstance(config, http),
                http,
                DockerClientConfig.getDefaultObjectMapper(),
                new AtomicReference<>(),
                new AtomicReference<>());
    }

    /** Returns the engine's last {@code GET /info}, for what only its configuration changes. */
    JsonNode description() {
        var known = info.get();
        return known == null ? DockerRuntimeHandlers.info(this) : known;
    }

    /** Returns whether Podman serves the API. See {@link PodmanContainerConfigurer}. */
    boolean isPodman() {
        var known = podman.get();
        if (known == null) {
            var version = http.call("GET", "/version", null);
            DockerExceptionTranslator.check(ContainerRuntimeException.Kind.OTHER, version);
            known = tree(version).findValuesAsText("Name").contains("Podman Engine");
            podman.set(known);
        }
        return known;
    }

    JsonNode tree(EngineResponse engineResponse) {
        try {
            return json.readTree(engineResponse.getBody());
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.OTHER,
                    "the engine's response is not valid JSON: " + e.getMessage(),
                    e);
        }
    }
}
