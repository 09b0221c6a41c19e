package dev.kaptan.api.engine.server.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

class WatchGzipStreamTest {

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private String received(int length) throws IOException {
        return new String(
                new GZIPInputStream(new ByteArrayInputStream(sent.toByteArray()))
                        .readNBytes(length),
                StandardCharsets.UTF_8);
    }

    @Test
    void compressesTheInitialEventsAndDeliversEachLaterOneAtItsFlush() throws IOException {
        var all = new StringBuilder();
        try (var out = new WatchGzipStream(sent)) {
            for (int size : new int[] {500_000, 1, 65_535, 65_536, 200_000}) {
                String event = "x".repeat(size);
                all.append(event).append('\n');
                out.write(event.getBytes(StandardCharsets.UTF_8));
                out.write('\n');
                out.flush();
                assertThat(sent.toByteArray()).as("the marker of a flush").endsWith(0, 0, -1, -1);
                assertThat(received(all.length())).isEqualTo(all.toString());
            }
            out.finish();
        }

        assertThat(received(Integer.MAX_VALUE)).isEqualTo(all.toString());
        assertThat(sent.size()).isLessThan(all.length() - 490_000);
    }
}
