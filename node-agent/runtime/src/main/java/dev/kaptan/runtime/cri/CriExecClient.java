package dev.kaptan.runtime.cri;

import com.google.protobuf.ByteString;

import dev.kaptan.cri.api.Cri.ExecRequest;
import dev.kaptan.cri.api.Cri.ExecSyncRequest;
import dev.kaptan.cri.api.Cri.ExecSyncResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.cri.stream.RemoteExitStatus;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

import io.grpc.Status;

import java.time.Duration;
import java.util.List;

/** Runs commands in running containers. */
final class CriExecClient {

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** CRI-O reports a timeout as this output, with the exit code -1. */
    private static final ByteString CRIO_TIMEOUT = ByteString.copyFromUtf8("command timed out");

    private final CriClient criClient;
    private final StreamingServerClient streams;

    CriExecClient(CriClient criClient, StreamingServerClient streams) {
        this.criClient = criClient;
        this.streams = streams;
    }

    /**
     * Runs a command with ExecSync. The engine kills it after the timeout, rounded up to whole
     * seconds.
     */
    ExecResult run(String containerId, List<String> command, Duration timeout) {
        var request =
                ExecSyncRequest.newBuilder()
                        .setContainerId(containerId)
                        .addAllCmd(command)
                        .setTimeout(Math.max(1, timeout.plusNanos(999_999_999).toSeconds()))
                        .build();
        ExecSyncResponse response;
        try {
            response = criClient.runtime(Kind.EXEC, timeout, cri -> cri.execSync(request));
        } catch (ContainerRuntimeException e) {
            if (Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED) {
                throw timedOut(command, timeout);
            }
            throw e;
        }
        if (response.getExitCode() == -1 && response.getStderr().equals(CRIO_TIMEOUT)) {
            throw timedOut(command, timeout);
        }
        return new ExecResult(
                response.getExitCode(),
                truncate(response.getStdout()),
                truncate(response.getStderr()));
    }

    private static byte[] truncate(ByteString output) {
        return output.substring(0, Math.min(output.size(), MAX_OUTPUT_BYTES)).toByteArray();
    }

    private static ContainerRuntimeException timedOut(List<String> command, Duration timeout) {
        return ContainerRuntimeException.of(
                Kind.EXEC_TIMEOUT,
                "command %s timed out after %s".formatted(command, seconds(timeout)));
    }

    private static String seconds(Duration timeout) {
        return timeout.toMillis() % 1000 == 0
                ? timeout.toSeconds() + "s"
                : timeout.toMillis() + "ms";
    }

    StreamSession open(String containerId, List<String> command, StreamOptions options) {
        var request =
                ExecRequest.newBuilder()
                        .setContainerId(containerId)
                        .addAllCmd(command)
                        .setStdin(options.stdin())
                        .setStdout(options.stdout())
                        .setStderr(options.stderr())
                        .setTty(options.tty())
                        .build();
        String url = criClient.runtime(Kind.EXEC, cri -> cri.exec(request)).getUrl();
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
