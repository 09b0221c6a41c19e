package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class RehearsalTest {

    private static final String SETTINGS =
            "apiVersion: v1\n"
                    + "kind: ConfigMap\n"
                    + "metadata: {name: settings}\n"
                    + "immutable: true\n"
                    + "data: {mode: %s}\n";

    @TempDir private Path work;

    @Test
    void aFindingFailsTheTestWithItsReport() throws IOException {
        Kubectl.assumeInstalled();
        var old = Files.writeString(work.resolve("old.yaml"), SETTINGS.formatted("plain"));
        var next = Files.writeString(work.resolve("new.yaml"), SETTINGS.formatted("fancy"));

        assertThatThrownBy(Rehearsal.upgrade(old.toString(), next.toString())::assertSafe)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("rejected ConfigMap/settings")
                .hasMessageContaining("data.mode changes from \"plain\" to \"fancy\"");
    }
}
