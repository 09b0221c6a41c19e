package dev.kaptan.nativeimage.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.nativeimage.ReflectionSample;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;

class TraceTest {

    private static final Path METADATA = Path.of("src/main/metadata/reachability-metadata.json");

    @Test
    void aPatchedJvmReportsItsReflectionEvenIfItHalts(@TempDir Path patch, @TempDir Path traces)
            throws IOException {
        JdkPatcher.main(new String[] {patch.toString()});
        ExternalCommand.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--patch-module=java.base=" + patch,
                        "-D" + Recorder.DIRECTORY + "=" + traces,
                        "-cp",
                        Path.of("target/test-classes").toAbsolutePath().toString(),
                        ReflectionSample.class.getName(),
                        ReflectionSample.class.getName())
                .run(Duration.ofMinutes(1))
                .orThrow();

        var json = MetadataWriter.json(MetadataWriter.traced(traces));
        assertThat(MetadataWriter.json(MetadataWriter.lines(json))).isEqualTo(json);

        assertThat(json.lines())
                .filteredOn(line -> line.contains("ReflectionSample\""))
                .singleElement()
                .asString()
                .contains(
                        "<init>",
                        "byName",
                        "byList",
                        "\"byHandle\",\"parameterTypes\":[\"java.lang.String\"]",
                        "counter")
                .doesNotContain("directly");
        assertThat(json).contains("{\"proxy\":[\"java.lang.Runnable\"]}", "java.util.BitSet");
    }

    /** The builder ignores what it cannot find, so a renamed class would fail only at run time. */
    @Test
    void everyMemberInTheMetadataStillExists() {
        var missing = new ArrayList<String>();
        for (var entry : JsonMapper.shared().readTree(METADATA).path("reflection")) {
            var name = entry.path("type").stringValue("");
            if (name.matches("(dev|io|org|ch|tools|com(?!\\.sun))\\..*")
                    && entry.size() > 1
                    && !isComplete(entry)) {
                missing.add(name);
            }
        }

        assertThat(missing).as("changed since tools/trace-native last ran").isEmpty();
    }

    private static boolean isComplete(JsonNode entry) {
        var lines = MetadataWriter.lines("{\"reflection\": [" + entry + "]}");
        return MetadataWriter.json(lines).contains(entry.toString());
    }
}
