package dev.kaptan.differential.generated;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.ReplayServer;
import dev.kaptan.gateway.TestGateway;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Replays a selection of the generated cases against upstream's recorded results. */
class RecordedCasesTest {
    static List<Recordings> recordings() {
        return Recordings.of("generated");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void kaptanHasUpstreamsResults(Recordings recordings, @TempDir Path directory)
            throws Exception {
        try (var kaptan = ReplayServer.start(recordings.release(), directory)) {
            replay(recordings, kaptan.client());
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    @Tag("integration")
    void theGatewayHasUpstreamsResults(Recordings recordings, @TempDir Path directory)
            throws Exception {
        try (var gateway =
                        TestGateway.start(
                                directory,
                                ApiServer::start,
                                "--kaptan.gateway.service-cidr=10.96.0.0/16",
                                "--kaptan.gateway.kubernetes-version=" + recordings.release());
                var client =
                        new ApiClient(
                                "https://127.0.0.1:" + gateway.port(), TestGateway.ADMIN_TOKEN)) {
            replay(recordings, client);
        }
    }

    private static void replay(Recordings recordings, ApiClient server) throws IOException {
        var differences = new ArrayList<Difference>();
        for (var example : Example.servedBy(recordings.release())) {
            var own =
                    recordings.ownLines(example.recordingName()).stream()
                            .map(Case::of)
                            .collect(Collectors.toSet());
            differences.addAll(
                    CaseRecording.of(example, recordings.read(example.recordingName()))
                            .only(own)
                            .compareWith(server));
        }
        AcceptedDifferences.requireExplained(recordings.release(), differences);
    }
}
