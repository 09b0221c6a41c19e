package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import dev.kaptan.cri.api.Cri;
import dev.kaptan.cri.api.RuntimeServiceGrpc;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Replays the responses in which CRI-O 1.35 differs from containerd. */
class CrioResponsesTest {

    @TempDir private Path directory;
    private FakeCriEngine engine;

    private static final class Crio extends RuntimeServiceGrpc.RuntimeServiceImplBase {

        @Override
        public void execSync(
                Cri.ExecSyncRequest request, StreamObserver<Cri.ExecSyncResponse> response) {
            var output = ByteString.copyFromUtf8("command timed out");
            response.onNext(
                    Cri.ExecSyncResponse.newBuilder().setExitCode(-1).setStderr(output).build());
            response.onCompleted();
        }

        @Override
        public void containerStatus(
                Cri.ContainerStatusRequest request,
                StreamObserver<Cri.ContainerStatusResponse> response) {
            var message = "container with ID starting with gone not found: ID does not exist";
            response.onError(Status.UNKNOWN.withDescription(message).asException());
        }
    }

    @BeforeEach
    void start() throws IOException {
        engine = new FakeCriEngine(directory, new Crio());
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void aTimeoutIsNotAnExitCode() {
        assertThatThrownBy(() ->
                        engine.runtime().exec("id", List.of("sleep", "9"), Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        e -> assertThat(e.kind()).isEqualTo(Kind.EXEC_TIMEOUT));
    }

    @Test
    void aMissingContainerIsRecognizedWithoutAnErrorCode() {
        assertThat(engine.runtime().container("gone")).isNull();
    }
}
