package dev.kaptan.nativeimage.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.nativeimage.CollectionsSample;
import dev.kaptan.nativeimage.ReflectionSample;
import dev.kaptan.nativeimage.build.DeclaredReflection;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;

@Tag("integration")
class TraceTest {

    private static final Path METADATA = Path.of("src/main/metadata/reachability-metadata.json");

    @TempDir private static Path patch;
    @TempDir private Path traces;

    @BeforeAll
    static void patchTheJdk() throws IOException {
        JdkPatcher.main(new String[] {patch.toString()});
    }

    private void trace(Class<?> main, String classPath) {
        ExternalCommand.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--patch-module=java.base=" + patch,
                        "-D" + Recorder.DIRECTORY + "=" + traces,
                        "-cp",
                        classPath,
                        main.getName(),
                        main.getName())
                .run(Duration.ofMinutes(1))
                .orThrow();
    }

    @Test
    void theDeclarationsCoverTheArraysThatJacksonCreatesForCollections() throws IOException {
        trace(CollectionsSample.class, System.getProperty("java.class.path"));
        var declared = new TraceLines();
        new DeclaredReflection(declared).reached(CollectionsSample.class);

        assertThat(MetadataWriter.traced(traces))
                .filteredOn(line -> line.contains("CollectionsSample") && line.endsWith("[]"))
                .isNotEmpty()
                .isSubsetOf(declared.lines);
    }

    @Test
    void aPatchedJvmReportsItsReflectionEvenIfItHalts() throws IOException {
        trace(ReflectionSample.class, Path.of("target/test-classes").toAbsolutePath().toString());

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
