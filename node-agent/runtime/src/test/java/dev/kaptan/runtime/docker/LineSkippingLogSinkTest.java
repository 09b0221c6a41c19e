package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.CollectingLogSink;
import dev.kaptan.runtime.LogSink.LogStream;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class LineSkippingLogSinkTest {

    /** The timestamps are like Podman's. */
    @Test
    void skipsWholeLinesWhileStreamsInterleave() throws IOException {
        var log = new CollectingLogSink();
        var sink = new LineSkippingLogSink(new LineJoiningLogSink(log, false), 2);
        sink.write(message("first, "), LogStream.STDOUT);
        sink.write(message("second\n"), LogStream.STDERR);
        sink.write(message("continued\n"), LogStream.STDOUT);
        sink.write(message("third, "), LogStream.STDOUT);
        sink.write(message("continued\n"), LogStream.STDOUT);
        assertThat(log.stdout()).isEqualTo("third, continued\n");
        assertThat(sink.lines()).isEqualTo(3);
    }

    private static byte[] message(String text) {
        return ("2026-01-02T03:04:05Z " + text).getBytes(UTF_8);
    }
}
