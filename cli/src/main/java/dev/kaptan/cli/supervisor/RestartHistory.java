package dev.kaptan.cli.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How often the supervisor has restarted the cluster since {@code kaptan up}.
 *
 * @param lastTime the time of the last restart, in RFC 3339 format
 * @param lastReason the human-readable reason for the last restart
 */
public record RestartHistory(int count, String lastTime, String lastReason) {

    private static final RestartHistory NONE = new RestartHistory(0, "", "");

    /** The file has one line, and the launcher also reads it. */
    static Path file(Path dataDirectory) {
        return dataDirectory.resolve("run/restarts");
    }

    public static RestartHistory read(Path dataDirectory) throws IOException {
        var file = file(dataDirectory);
        var args =
                Files.exists(file) ? Files.readString(file).strip().split(" ", 3) : new String[0];
        return args.length < 3
                ? NONE
                : new RestartHistory(Integer.parseInt(args[0]), args[1], args[2]);
    }

    void write(Path dataDirectory) throws IOException {
        Files.writeString(file(dataDirectory), count + " " + lastTime + " " + lastReason + "\n");
    }
}
