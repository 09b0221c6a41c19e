package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.http.EngineResponse;
import com.github.dockerjava.api.exception.NotFoundException;


import java.time.Duration;

/** Ends containers; one that is not there has ended. */
final class ContainerRemover {

    private final DockerEngineClient engine;

    ContainerRemover(DockerEngineClient engine) {
        this.engine = engine;
    }

    /** The engine counts whole seconds: a part of one counts as one. */
    void stop(String id, Duration grace) {
        long seconds = grace.plusNanos(999_999_999).toSeconds();
        EngineResponse reply =
                engine.http()
                        .patientCall("POST", "/containers/" + id + "/stop?t=" + seconds, grace);
        if (reply.getStatusCode() != 404) {
            DockerExceptionTranslator.check(Kind.OTHER, reply);
        }
    }

    /** With its anonymous volumes and its log. */
    void remove(String id) {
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
