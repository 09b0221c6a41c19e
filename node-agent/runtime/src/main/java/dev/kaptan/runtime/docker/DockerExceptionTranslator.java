package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.http.DockerErrors;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.http.EngineResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;


import java.util.function.Supplier;

/** Turns what docker-java and the transport throw into the port's one failure. */
final class DockerExceptionTranslator {
    private DockerExceptionTranslator() {}

    /**
     * Calls the engine; whatever it refuses is of the given kind, unless what it is about is gone.
     */
    static <T> T translated(Kind kind, Supplier<T> call) {
        try {
            return call.get();
        } catch (NotFoundException e) {
            throw ContainerRuntimeException.of(Kind.NOT_FOUND, DockerErrors.of(e), e);
        } catch (DockerException e) {
            throw ContainerRuntimeException.of(kind, DockerErrors.of(e), e);
        } catch (EngineHttpException e) {
            throw ContainerRuntimeException.of(
                    e.status() == 404 ? Kind.NOT_FOUND : kind, DockerErrors.of(e), e);
        }
    }

    /** Checks an answer that did not go through docker-java. */
    static void check(Kind kind, EngineResponse reply) {
        if (reply.getStatusCode() >= 400) {
            throw ContainerRuntimeException.of(
                    reply.getStatusCode() == 404 ? Kind.NOT_FOUND : kind,
                    DockerErrors.of(reply.text()));
        }
    }
}
