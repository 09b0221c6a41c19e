package dev.kaptan.differential.generated;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.GatewayControlPlane;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Recordings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;

/** Replays a selection of the generated cases against upstream's recorded results. */
class RecordedCasesTest {
    @Test
    void kaptanHasUpstreamsResults() throws IOException {
        try (var kaptan = new KaptanControlPlane()) {
            replay(kaptan.client());
        }
    }

    @Test
    @Tag("integration")
    void theGatewayHasUpstreamsResults(@TempDir Path directory) throws Exception {
        try (var gateway = new GatewayControlPlane(directory)) {
            replay(gateway.client());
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
