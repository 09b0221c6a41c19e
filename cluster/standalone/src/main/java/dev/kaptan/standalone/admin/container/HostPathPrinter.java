package dev.kaptan.standalone.admin.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.LogSink;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;

/** Prints a command's output from a container line by line, with the user's paths in it. */
final class HostPathPrinter implements LogSink, Closeable {
    private final Map<String, String> hostPaths;
    private final Lines out;
    private final Lines err;

    /**
     * @param hostPaths what to show for each path in the container
     */
    HostPathPrinter(Map<String, String> hostPaths, PrintStream out, PrintStream err) {
        this.hostPaths = hostPaths;
        this.out = new Lines(out);
        this.err = new Lines(err);
    }

    @Override
    public void write(byte[] bytes, LogStream stream) throws IOException {
        (stream == LogStream.STDOUT ? out : err).add(bytes);
    }

    /** Prints a last line that has no end. */
    @Override
    public void close() throws IOException {
        out.print();
        err.print();
    }

    private final class Lines {
        private final PrintStream target;
        private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

        Lines(PrintStream target) {
            this.target = target;
        }

        void add(byte[] bytes) throws IOException {
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            if (end > 0) {
                pending.write(bytes, 0, end);
                print();
            }
            pending.write(bytes, end, bytes.length - end);
        }

        void print() throws IOException {
            var text = pending.toString(UTF_8);
            pending.reset();
            for (var path : hostPaths.entrySet()) {
                text = text.replace(path.getKey(), path.getValue());
            }
            target.write(text.getBytes(UTF_8));
            if (target.checkError()) {
                throw new IOException("the output is closed");
            }
        }
    }
}
