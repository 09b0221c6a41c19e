package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ExecRequest;
import dev.kaptan.cri.api.Cri.ExecSyncRequest;
import dev.kaptan.cri.api.Cri.ExecSyncResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.cri.stream.ExecStartErrors;
import dev.kaptan.runtime.cri.stream.RemoteExitStatus;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;
import com.google.protobuf.ByteString;


import io.grpc.Status;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Commands in running containers. */
final class CriExecClient {

    private static final int LARGEST_OUTPUT = 1 << 20;

    private final CriClient engine;
    private final StreamingServerClient streams;

    CriExecClient(CriClient engine, StreamingServerClient streams) {
        this.engine = engine;
        this.streams = streams;
    }

    /** The engine counts whole seconds, and kills the command after them. */
    ExecResult run(String containerId, List<String> command, Duration timeout) {
        var asked =
                ExecSyncRequest.newBuilder()
                        .setContainerId(containerId)
                        .addAllCmd(command)
                        .setTimeout(Math.max(1, timeout.plusNanos(999_999_999).toSeconds()))
                        .build();
        try {
            ExecSyncResponse answer =
                    engine.runtime(Kind.EXEC, timeout, cri -> cri.execSync(asked));
            return new ExecResult(
                    answer.getExitCode(), first(answer.getStdout()), first(answer.getStderr()));
        } catch (ContainerRuntimeException e) {
            if (timedOut(e)) {
                throw ContainerRuntimeException.of(
                        Kind.EXEC_TIMEOUT,
                        "command %s timed out after %s".formatted(command, seconds(timeout)),
                        e);
            }
            return refused(e);
        }
    }

    private static byte[] first(ByteString output) {
        return output.substring(0, Math.min(output.size(), LARGEST_OUTPUT)).toByteArray();
    }

    private static boolean timedOut(ContainerRuntimeException e) {
        return Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static String seconds(Duration timeout) {
        return timeout.toMillis() % 1000 == 0
                ? timeout.toSeconds() + "s"
                : timeout.toMillis() + "ms";
    }

    /** A program that cannot be started is an answer, as in a shell. */
    private static ExecResult refused(ContainerRuntimeException e) {
        String words = String.valueOf(e.getMessage());
        Integer exitCode = e.kind() == Kind.EXEC ? ExecStartErrors.exitCode(words) : null;
        if (exitCode == null) {
            throw e;
        }
        return new ExecResult(exitCode, new byte[0], words.getBytes(StandardCharsets.UTF_8));
    }

    StreamSession open(String containerId, List<String> command, StreamOptions options) {
        var asked =
                ExecRequest.newBuilder()
                        .setContainerId(containerId)
                        .addAllCmd(command)
                        .setStdin(options.stdin())
                        .setStdout(options.stdout())
                        .setStderr(options.stderr())
                        .setTty(options.tty())
                        .build();
        String url = engine.runtime(Kind.EXEC, cri -> cri.exec(asked)).getUrl();
        return streams.connect(url, options, CriExecClient::exitCode);
    }

    private static int exitCode(RemoteExitStatus status) {
        Integer exitCode = status.exitCode();
        if (exitCode == null) {
            throw ContainerRuntimeException.of(Kind.EXEC, status.message());
        }
        return exitCode;
    }
}
