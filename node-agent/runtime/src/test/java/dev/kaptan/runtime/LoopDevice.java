package dev.kaptan.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** A loop device backed by a file. */
record LoopDevice(String path) implements AutoCloseable {

    static LoopDevice of(Path file) throws IOException, InterruptedException {
        return new LoopDevice(run("losetup", "--find", "--show", file.toString()));
    }

    private static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
        return output;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        var output = run("losetup", "--detach", path);
    }
}
