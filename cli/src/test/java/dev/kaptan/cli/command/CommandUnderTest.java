package dev.kaptan.cli.command;

import dev.kaptan.cli.it.LaunchedCluster;
import dev.kaptan.testing.ExternalCommand;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs a {@code kaptan} command that needs no cluster. */
final class CommandUnderTest {

    static final String LAUNCHER = LaunchedCluster.DIST.resolve("bin/kaptan").toString();
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private CommandUnderTest() {}

    /** Runs it in this JVM, which saves its start, unless {@code KAPTAN_DIST} names a build. */
    static ExternalCommand.Result run(List<String> arguments) {
        if (System.getenv("KAPTAN_DIST") != null) {
            return launcher(arguments).run(TIMEOUT);
        }
        var output = new StringWriter();
        var errors = new StringWriter();
        int code =
                KaptanCommand.parserFor(arguments)
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(errors))
                        .execute(arguments.toArray(String[]::new));
        return new ExternalCommand.Result(code, output.toString(), errors.toString());
    }

    static ExternalCommand launcher(List<String> arguments) {
        return ExternalCommand.of(
                Stream.concat(Stream.of(LAUNCHER), arguments.stream()).toArray(String[]::new));
    }
}
