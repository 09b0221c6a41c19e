package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads lines from a file that may grow; an incomplete last line is buffered for later. */
final class LineReader {

    private final InputStream in;
    private final byte[] buffer = new byte[64 * 1024];
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
    private int start;
    private int end;

    LineReader(InputStream in) {
        this.in = in;
    }

    /** Returns the next line without its terminator, or null if none is available yet. */
    byte @Nullable [] next() throws IOException {
        while (true) {
            for (int i = start; i < end; i++) {
                if (buffer[i] == '\n') {
                    partialLine.write(buffer, start, i - start);
                    start = i + 1;
                    byte[] line = partialLine.toByteArray();
                    partialLine.reset();
                    return line;
                }
            }
            partialLine.write(buffer, start, end - start);
            start = 0;
            end = Math.max(0, in.read(buffer));
            if (end == 0) {
                return null;
            }
        }
    }
}
