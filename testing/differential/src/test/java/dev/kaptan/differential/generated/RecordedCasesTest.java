package dev.kaptan.differential.generated;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Recordings;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;

/** Replays a selection of the generated cases against upstream's recorded results. */
class RecordedCasesTest {
    @Test
    void kaptanHasUpstreamsResults() throws IOException {
        var differences = new ArrayList<Difference>();
        try (var kaptan = new KaptanControlPlane()) {
            for (var example : Example.all()) {
                differences.addAll(
                        CaseRecording.of(example, Recordings.read(example.recordingName()))
                                .compareWith(kaptan.client()));
            }
        }
        AcceptedDifferences.requireExplained(differences);
    }
}
