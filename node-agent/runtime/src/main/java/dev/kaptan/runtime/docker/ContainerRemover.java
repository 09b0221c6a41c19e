package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.exception.NotFoundException;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.http.EngineResponse;

import java.time.Duration;

/** Stops and removes containers; a missing container counts as success. */
final class ContainerRemover {

    private final DockerEngineClient engine;

    ContainerRemover(DockerEngineClient engine) {
        this.engine = engine;
    }

    /** Stops a container. The grace period is rounded up to whole seconds. */
    void stop(String id, Duration grace) {
        long seconds = grace.plusNanos(999_999_999).toSeconds();
        EngineResponse engineResponse =
                engine.http()
                        .longRunningCall("POST", "/containers/" + id + "/stop?t=" + seconds, grace);
        if (engineResponse.getStatusCode() != 404) {
            DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        }
    }

    /** Removes the container with its anonymous volumes and its log. */
    void remove(String id) {
        if (engine.isPodman()) {
            // Its Docker API waits ten seconds, and keeps a container whose namespaces others use.
            var target =
                    "/libpod/containers/" + id + "?force=1&timeout=0&depend=1&volumes=1&ignore=1";
            DockerExceptionTranslator.check(Kind.OTHER, engine.http().call("DELETE", target, null));
            return;
        }
        DockerExceptionTranslator.translated(
                Kind.OTHER,
                () -> {
                    try {
                        return engine.commands()
                                .removeContainerCmd(id)
                                .withForce(true)
                                .withRemoveVolumes(true)
                                .exec();
                    } catch (NotFoundException e) {
                        return null;
                    }
                });
    }
}
