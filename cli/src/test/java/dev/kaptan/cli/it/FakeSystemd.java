package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;

/**
 * Replaces {@code systemctl} for the launcher, and starts a unit as systemd would, without any
 * user's environment.
 */
record FakeSystemd(Path directory) {

    private static final Duration START = Duration.ofMinutes(10);

    /** Records its calls. Only {@code restart} has an effect, after {@link #restartForReal}. */
    private static final String SYSTEMCTL =
            """
            #!/bin/sh
            echo "$@" >>"$0.calls"
            [ ! -e "$0.restarts" ] || case " $* " in *" restart "*)
                eval "$(sed -n 's/^ExecStop=//p' "$KAPTAN_UNITS"/*.service)" >/dev/null 2>&1
                eval "$(sed -n 's/^ExecStart=//p' "$KAPTAN_UNITS"/*.service)" >/dev/null 2>&1
            esac
            """;

    static FakeSystemd in(Path directory) {
        try {
            Files.createDirectories(directory.resolve("units"));
            var program = directory.resolve("systemctl");
            Files.writeString(program, SYSTEMCTL);
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
            return new FakeSystemd(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    FakeSystemd restartForReal() throws IOException {
        Files.createFile(directory.resolve("systemctl.restarts"));
        return this;
    }

    /** Returns the environment for the launcher. */
    Map<String, String> environment() {
        return Map.of(
                "KAPTAN_UNITS",
                directory.resolve("units").toString(),
                "PATH",
                directory + ":" + System.getenv("PATH"));
    }

    /** Returns the systemctl calls so far. */
    String calls() throws IOException {
        return Files.readString(directory.resolve("systemctl.calls"));
    }

    /** Returns the content of the only unit file. */
    String unit() throws IOException {
        return Files.readString(file());
    }

    boolean hasUnit() throws IOException {
        try (var units = Files.list(directory.resolve("units"))) {
            return units.findAny().isPresent();
        }
    }

    Path file() throws IOException {
        try (var units = Files.list(directory.resolve("units"))) {
            return units.findAny().orElseThrow();
        }
    }

    String setting(String name) throws IOException {
        return unit().lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    ExternalCommand.Result start() throws IOException {
        var script =
                "set -a; . '%s'; set +a; exec %s"
                        .formatted(setting("EnvironmentFile").substring(1), setting("ExecStart"));
        return ExternalCommand.of(
                        "env",
                        "-i",
                        ExternalCommand.RUN_MARKER,
                        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin",
                        "sh",
                        "-c",
                        script)
                .in(Path.of("/"))
                .run(START);
    }
}
