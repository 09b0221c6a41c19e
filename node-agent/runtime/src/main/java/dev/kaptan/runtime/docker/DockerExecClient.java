package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.core.JsonProcessingException;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.LogSink.LogStream;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.http.EngineStream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Runs commands in running containers. */
final class DockerExecClient {

    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final int CANNOT_EXECUTE = 126;
    private static final Pattern START_ERROR =
            Pattern.compile(".*(OCI runtime|OCI permission denied|cannot exec in a \\w+ state)");
    private static final Duration MAX_POLL_DELAY = Duration.ofMillis(500);

    private final DockerEngineClient engine;
    private final ScheduledExecutorService watchdog;

    DockerExecClient(DockerEngineClient engine, ScheduledExecutorService watchdog) {
        this.engine = engine;
        this.watchdog = watchdog;
    }

    ExecResult run(String containerId, List<String> command, Duration timeout) {
        var options = new StreamOptions(false, true, true, false);
        String exec = create(containerId, command, options);
        var stdout = new ByteArrayOutputStream();
        var stderr = new ByteArrayOutputStream();
        var late = new AtomicBoolean();
        try (EngineStream stream = start(exec, options)) {
            var alarm =
                    watchdog.schedule(
                            () -> {
                                late.set(true);
                                stream.close();
                            },
                            timeout.toMillis(),
                            TimeUnit.MILLISECONDS);
            try {
                DockerStreamDemultiplexer.copy(
                        stream.in(),
                        false,
                        (bytes, from) -> append(from == LogStream.STDOUT ? stdout : stderr, bytes));
            } finally {
                alarm.cancel(false);
            }
            return requireStarted(
                    new ExecResult(exitCode(exec), stdout.toByteArray(), stderr.toByteArray()));
        } catch (IOException e) {
            throw late.get() ? timedOut(exec, command, timeout) : connectionLost(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ContainerRuntimeException.of(
                    Kind.EXEC, "interrupted while waiting for a command", e);
        }
    }

    /** Docker and Podman report a command that they could not start as its output and exit code. */
    private static ExecResult requireStarted(ExecResult result) {
        if (result.exitCode() >= CANNOT_EXECUTE && START_ERROR.matcher(result.text()).lookingAt()) {
            throw ContainerRuntimeException.of(Kind.EXEC, result.text().strip());
        }
        return result;
    }

    private static void append(ByteArrayOutputStream output, byte[] bytes) {
        output.write(bytes, 0, Math.min(bytes.length, MAX_OUTPUT_BYTES - output.size()));
    }

    private ContainerRuntimeException timedOut(
            String exec, List<String> command, Duration timeout) {
        ExecProcessKiller.kill(engine, exec);
        return ContainerRuntimeException.of(
                Kind.EXEC_TIMEOUT,
                "command %s timed out after %s".formatted(command, seconds(timeout)));
    }

    private static String seconds(Duration timeout) {
        return timeout.toMillis() % 1000 == 0
                ? timeout.toSeconds() + "s"
                : timeout.toMillis() + "ms";
    }

    private static ContainerRuntimeException connectionLost(IOException e) {
        return ContainerRuntimeException.of(
                Kind.ENGINE_UNAVAILABLE, "lost the connection to a command: " + e.getMessage(), e);
    }

    StreamSession open(String containerId, List<String> command, StreamOptions options) {
        String exec = create(containerId, command, options);
        return DockerStreamSession.start(
                start(exec, options),
                options,
                (width, height) -> resize(exec, width, height),
                () -> exitCode(exec),
                () -> ExecProcessKiller.kill(engine, exec));
    }

    private String create(String containerId, List<String> command, StreamOptions options) {
        return DockerExceptionTranslator.translated(
                Kind.EXEC,
                () ->
                        engine.commands()
                                .execCreateCmd(containerId)
                                .withCmd(command.toArray(String[]::new))
                                .withAttachStdin(options.stdin())
                                .withAttachStdout(DockerStreamSession.attachesStdout(options))
                                .withAttachStderr(options.stderr())
                                .withTty(options.tty())
                                .exec()
                                .getId());
    }

    private EngineStream start(String exec, StreamOptions options) {
        return DockerExceptionTranslator.translated(
                Kind.EXEC,
                () -> {
                    try {
                        byte[] json =
                                engine.json()
                                        .writeValueAsBytes(
                                                Map.of("Detach", false, "Tty", options.tty()));
                        return engine.http().upgrade("/exec/" + exec + "/start", json);
                    } catch (JsonProcessingException e) {
                        throw new IllegalStateException(
                                "failed to serialize two booleans as JSON", e);
                    }
                });
    }

    private void resize(String exec, int width, int height) {
        DockerExceptionTranslator.translated(
                Kind.EXEC,
                () -> engine.commands().resizeExecCmd(exec).withSize(height, width).exec());
    }

    /** Polls for the exit code, which the engine records shortly after the streams end. */
    private int exitCode(String exec) throws InterruptedException {
        for (Duration pause = Duration.ofMillis(5);
                ;
                pause = Backoff.doubled(pause, MAX_POLL_DELAY)) {
            var state =
                    DockerExceptionTranslator.translated(
                            Kind.EXEC, () -> engine.commands().inspectExecCmd(exec).exec());
            Long code = state.getExitCodeLong();
            if (code != null && !Boolean.TRUE.equals(state.isRunning())) {
                return code.intValue();
            }
            Thread.sleep(pause);
        }
    }
}
