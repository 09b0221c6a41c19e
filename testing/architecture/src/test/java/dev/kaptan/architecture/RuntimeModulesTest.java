package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** The Dockerfile links its runtime before it copies any file, so it repeats the archive's list. */
class RuntimeModulesTest {

    private static final Pattern MODULES = Pattern.compile("--add-modules[= ]([\\w.,]+)");

    @Test
    void theNodeImageAndTheArchiveLinkTheSameJdkModules() throws IOException {
        assertThat(modules("Dockerfile")).containsExactlyInAnyOrder(modules("cli/archive/pom.xml"));
    }

    private static String[] modules(String file) throws IOException {
        var text = Files.readString(SourceTree.ROOT.resolve(file));
        return MODULES.matcher(text).results().findFirst().orElseThrow().group(1).split(",");
    }
}
