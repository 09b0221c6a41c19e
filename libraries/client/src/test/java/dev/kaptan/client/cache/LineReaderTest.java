package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.SplittableRandom;

class LineReaderTest {

    /** Returns the bytes in fragments of random length, like a network. */
    private static InputStream fragmented(byte[] bytes, SplittableRandom random) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, random.nextInt(1, 3000)));
            }
        };
    }

    @Test
    void preservesLinesRegardlessOfFragmentation() throws IOException {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        var lines = new ArrayList<String>();
        for (int i = 0; i < 200; i++) {
            lines.add("ä".repeat(random.nextInt(1, 20_000)));
        }
        var bytes = (String.join("\n", lines) + "\n\n").getBytes(StandardCharsets.UTF_8);
        var reader = new LineReader(fragmented(bytes, random));
        var read = new ArrayList<String>();
        for (var line = reader.next(); line != null; line = reader.next()) {
            read.add(new String(line, StandardCharsets.UTF_8));
        }
        assertThat(read).as("seed %d", seed).isEqualTo(lines);
    }

    @Test
    void dropsAnIncompleteLastLine() throws IOException {
        var bytes = "whole\nhalf".getBytes(StandardCharsets.UTF_8);
        var reader = new LineReader(new ByteArrayInputStream(bytes));
        assertThat(reader.next()).asString(StandardCharsets.UTF_8).isEqualTo("whole");
        assertThat(reader.next()).isNull();
    }

    @Test
    void rejectsALineThatIsTooLong() {
        var reader =
                new LineReader(new ByteArrayInputStream(new byte[LineReader.MAX_LINE_BYTES + 1]));
        assertThatIOException().isThrownBy(reader::next).withMessageContaining("larger than");
    }
}
