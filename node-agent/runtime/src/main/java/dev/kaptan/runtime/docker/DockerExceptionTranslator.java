package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.http.DockerErrorMessages;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.http.EngineResponse;

import java.util.function.Supplier;

/**
 * Translates the exceptions of docker-java and the transport to {@link ContainerRuntimeException}.
 */
final class DockerExceptionTranslator {
    private DockerExceptionTranslator() {}

    /**
     * Runs a Docker call. Translates a failure to the given kind, or to {@code NOT_FOUND} for a
     * missing object.
     */
    static <T> T translated(Kind kind, Supplier<T> call) {
        try {
            return call.get();
        } catch (NotFoundException e) {
            throw ContainerRuntimeException.of(Kind.NOT_FOUND, DockerErrorMessages.message(e), e);
        } catch (DockerException e) {
            throw ContainerRuntimeException.of(kind, DockerErrorMessages.message(e), e);
        } catch (EngineHttpException e) {
            throw ContainerRuntimeException.of(
                    e.status() == 404 ? Kind.NOT_FOUND : kind, DockerErrorMessages.message(e), e);
        }
    }

    /** Throws if a raw HTTP response from the engine has an error status. */
    static void check(Kind kind, EngineResponse engineResponse) {
        if (engineResponse.getStatusCode() >= 400) {
            throw ContainerRuntimeException.of(
                    engineResponse.getStatusCode() == 404 ? Kind.NOT_FOUND : kind,
                    DockerErrorMessages.message(engineResponse.text()));
        }
    }
}
