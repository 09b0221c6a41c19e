package dev.kaptan.cli.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How often the supervisor has restarted the cluster since {@code kaptan up}.
 *
 * @param lastTime of the last restart, in RFC 3339 form
 * @param lastReason of the last restart, for users
 */
public record RestartHistory(int count, String lastTime, String lastReason) {

    private static final RestartHistory NONE = new RestartHistory(0, "", "");

    /** One line, which the launcher reads too. */
    static Path file(Path dataDirectory) {
        return dataDirectory.resolve("run/restarts");
    }

    public static RestartHistory read(Path dataDirectory) throws IOException {
        var file = file(dataDirectory);
        var words =
                Files.exists(file) ? Files.readString(file).strip().split(" ", 3) : new String[0];
        return words.length < 3
                ? NONE
                : new RestartHistory(Integer.parseInt(words[0]), words[1], words[2]);
    }

    void write(Path dataDirectory) throws IOException {
        Files.writeString(file(dataDirectory), count + " " + lastTime + " " + lastReason + "\n");
    }
}
