package dev.kaptan.differential.generated;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.ReplayServer;
import dev.kaptan.gateway.TestGateway;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;

/** Replays a selection of the generated cases against upstream's recorded results. */
class RecordedCasesTest {
    @Test
    void kaptanHasUpstreamsResults(@TempDir Path directory) throws Exception {
        try (var kaptan = ReplayServer.start(directory)) {
            replay(kaptan.client());
        }
    }

    @Test
    @Tag("integration")
    void theGatewayHasUpstreamsResults(@TempDir Path directory) throws Exception {
        try (var gateway =
                        TestGateway.start(
                                directory,
                                ApiServer::start,
                                "--kaptan.gateway.service-cidr=10.96.0.0/16",
                                "--kaptan.gateway.kubernetes-version=1.34");
                var client =
                        new ApiClient(
                                "https://127.0.0.1:" + gateway.port(), TestGateway.ADMIN_TOKEN)) {
            replay(client);
        }
    }

    private static void replay(ApiClient server) throws IOException {
        var differences = new ArrayList<Difference>();
        for (var example : Example.all()) {
            differences.addAll(
                    CaseRecording.of(example, Recordings.read(example.recordingName()))
                            .compareWith(server));
        }
        AcceptedDifferences.requireExplained(differences);
    }
}
