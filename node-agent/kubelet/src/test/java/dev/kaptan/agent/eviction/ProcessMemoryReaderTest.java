package dev.kaptan.agent.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@EnabledOnOs(OS.LINUX)
class ProcessMemoryReaderTest {

    private static final long MIB = 1 << 20;

    /** Fills 16 MiB, which four children then share. */
    private static final String FORKING =
            """
            $data = "x"; $data x= 16 << 20;
            for (1 .. 4) { fork or <STDIN>, exit }
            $| = 1; print "ready\\n"; <STDIN>
            """;

    @Test
    void countsTheChildrenOfAContainerAndTheirSharedPagesOnce() throws IOException {
        var process = new ProcessBuilder("sh", "-c", "perl -e \"$0\"; true", FORKING).start();
        try (var input = process.getOutputStream();
                var output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("ready");

            var used = new ProcessMemoryReader(Path.of("/proc")).read(List.of(process.pid()));

            assertThat(used.get(process.pid())).isBetween(15 * MIB, 30 * MIB);
        }
    }
}
