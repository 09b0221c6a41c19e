package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.http.EngineStream;

/** Attaches to the main process of a container. */
final class DockerAttachClient {

    private final DockerEngineClient engine;

    DockerAttachClient(DockerEngineClient engine) {
        this.engine = engine;
    }

    StreamSession open(String containerId, StreamOptions options) {
        String target =
                "/containers/%s/attach?stream=1&stdin=%d&stdout=%d&stderr=%d"
                        .formatted(
                                containerId,
                                bit(options.stdin()),
                                bit(DockerStreamSession.attachesStdout(options)),
                                bit(options.stderr()));
        EngineStream stream =
                DockerExceptionTranslator.translated(
                        Kind.EXEC, () -> engine.http().upgrade(target, new byte[0]));
        if (!isRunning(containerId)) {
            stream.close();
            throw ContainerRuntimeException.of(
                    Kind.EXEC, "container " + containerId + " is not running");
        }
        return DockerStreamSession.start(
                stream,
                options,
                (width, height) -> resize(containerId, width, height),
                () -> 0,
                () -> {});
    }

    /**
     * Returns whether the container is running. Checked after attaching, because the engine accepts
     * an attach to an exited container and waits for its next start.
     */
    private boolean isRunning(String containerId) {
        return Boolean.TRUE.equals(
                DockerExceptionTranslator.translated(
                                Kind.EXEC,
                                () ->
                                        engine.commands()
                                                .inspectContainerCmd(containerId)
                                                .exec()
                                                .getState())
                        .getRunning());
    }

    private static int bit(boolean flag) {
        return flag ? 1 : 0;
    }

    private void resize(String containerId, int width, int height) {
        DockerExceptionTranslator.translated(
                Kind.EXEC,
                () ->
                        engine.commands()
                                .resizeContainerCmd(containerId)
                                .withSize(height, width)
                                .exec());
    }
}
