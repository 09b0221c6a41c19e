package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads lines from a file that may grow: a line without its end yet is kept for later. */
final class LineReader {

    private final InputStream in;
    private final byte[] buffer = new byte[64 * 1024];
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
    private int start;
    private int end;

    LineReader(InputStream in) {
        this.in = in;
    }

    /** The next line without its end, or null if there is none for now. */
    byte @Nullable [] next() throws IOException {
        while (true) {
            for (int i = start; i < end; i++) {
                if (buffer[i] == '\n') {
                    begun.write(buffer, start, i - start);
                    start = i + 1;
                    byte[] line = begun.toByteArray();
                    begun.reset();
                    return line;
                }
            }
            begun.write(buffer, start, end - start);
            start = 0;
            end = Math.max(0, in.read(buffer));
            if (end == 0) {
                return null;
            }
        }
    }
}
