package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Keeps the CLI usable on macOS: whatever needs Linux is behind {@code Platform} (ADR 49). */
class PortabilityTest {

    private static final Path CLI = SourceTree.ROOT.resolve("cli/src/main/java/dev/kaptan/cli");

    private static final Pattern LINUX_ONLY =
            Pattern.compile(
                    "\"/(proc|sys|run|etc)[/\"]|\"(setsid|systemctl|nsenter|unshare|flock|u?mount|ip|nft)\"|import"
                        + " java\\.lang\\.foreign\\.");

    @Test
    void onlyThePlatformPackageUsesLinuxPathsProgramsOrSystemCalls() throws IOException {
        var packages = new TreeSet<String>();
        for (var file : SourceTree.mainFiles()) {
            if (file.startsWith(CLI) && LINUX_ONLY.matcher(Files.readString(file)).find()) {
                packages.add(CLI.relativize(file.getParent()).toString());
            }
        }
        assertThat(packages).containsExactly("platform");
    }
}
