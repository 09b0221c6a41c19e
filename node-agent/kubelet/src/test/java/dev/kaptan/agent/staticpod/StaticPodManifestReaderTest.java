package dev.kaptan.agent.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class StaticPodManifestReaderTest {

    private static final String POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}";

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "containers: null",
                "containers: [null]",
                "containers: [{name: c}], volumes: [null]"
            })
    void aDamagedManifestDoesNotHideTheOthers(String spec) throws IOException {
        Files.writeString(directory.resolve("a.yaml"), POD.formatted("damaged", spec));
        Files.writeString(
                directory.resolve("b.yaml"), POD.formatted("good", "containers: [{name: c}]"));

        assertThat(new StaticPodManifestReader(directory, "node").read())
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly("good-node");
    }
}
