package dev.kaptan.runtime.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the program of a built-in image as a process on this host. */
final class ProgramLauncher {

    private ProgramLauncher() {}

    /**
     * @param wrapper a command that starts the program, which is its last argument
     */
    static Process start(BuiltInImage image, String name, Path directory, String... wrapper)
            throws IOException {
        Assumptions.assumeTrue(
                "amd64".equals(System.getProperty("os.arch"))
                        && "Linux".equals(System.getProperty("os.name")),
                "runs on x86-64 Linux only");
        Path program = Files.write(directory.resolve("program"), image.executable("amd64", name));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        var command = Stream.concat(Stream.of(wrapper), Stream.of(program.toString())).toList();
        return new ProcessBuilder(List.copyOf(command)).redirectErrorStream(true).start();
    }
}
