package dev.kaptan.standalone.supervisor.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.standalone.platform.UserDirectories;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class InstallationTest {

    @TempDir Path root;

    @ParameterizedTest
    @ValueSource(strings = {"default", "two", "kaptan-2"})
    void mapsNamesToDataDirectoriesAndBack(String name) {
        for (var installation :
                List.of(new Installation(root, root), new Installation(root, null))) {
            assertThat(installation.nameOf(installation.dataDirectory(name))).isEqualTo(name);
        }
    }

    @Test
    void keepsTheClustersOfAnArchiveOutsideIt() {
        assertThat(new Installation(root, null).dataDirectory("two"))
                .isEqualTo(UserDirectories.data().resolve("kaptan/two"));
    }

    @Test
    void listsOnlyTheClustersOfACheckout() throws IOException {
        for (var name :
                List.of(
                        ".kaptan",
                        ".kaptan-two",
                        ".kaptan-ports.lock",
                        ".kaptan-default",
                        "docs")) {
            Files.createDirectory(root.resolve(name));
        }
        assertThat(new Installation(root, root).dataDirectories())
                .containsExactly(root.resolve(".kaptan"), root.resolve(".kaptan-two"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "../x", "-a", "A", "a b", "a23456789012345678901234567890123"})
    void rejectsInvalidNames(String name) {
        assertThatThrownBy(() -> new Installation(root, root).dataDirectory(name))
                .hasMessageContaining("invalid cluster name");
    }
}
