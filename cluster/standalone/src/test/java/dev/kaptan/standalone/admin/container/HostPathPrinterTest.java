package dev.kaptan.standalone.admin.container;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.LogSink.LogStream;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;

class HostPathPrinterTest {
    @Test
    void replacesAPathAndKeepsALetterThatAreSplitBetweenChunks() throws IOException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        try (var printer =
                new HostPathPrinter(
                        Map.of("/tmp/0.file", "/srv/çağrı/a.tar"),
                        new PrintStream(out),
                        new PrintStream(err))) {
            for (byte each : "Wrote /tmp/0.file\nğ /tmp/0.file".getBytes(UTF_8)) {
                printer.write(new byte[] {each}, LogStream.STDOUT);
            }
            printer.write("a\n/tmp/".getBytes(UTF_8), LogStream.STDERR);
            assertThat(out.toString(UTF_8)).isEqualTo("Wrote /srv/çağrı/a.tar\n");
            printer.write("0.file\n".getBytes(UTF_8), LogStream.STDERR);
        }

        assertThat(out.toString(UTF_8)).endsWith("\nğ /srv/çağrı/a.tar");
        assertThat(err.toString(UTF_8)).isEqualTo("a\n/srv/çağrı/a.tar\n");
    }
}
