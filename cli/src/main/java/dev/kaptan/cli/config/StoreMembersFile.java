package dev.kaptan.cli.config;

import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.startup.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Records, in the data directory, the store's member count and the API port from which the members'
 * ports were derived. Members connect to each other on those ports.
 */
public record StoreMembersFile(Path dataDirectory) {

    /**
     * Returns the member count: 0 if there is no store yet, and 1 for a store without this file.
     */
    public int recorded() {
        try {
            if (Files.exists(file())) {
                return Integer.parseInt(readFields()[0]);
            }
            return hasFiles(dataDirectory.resolve(StoreMember.directory(0))) ? 1 : 0;
        } catch (IOException | NumberFormatException e) {
            throw unreadable(e);
        }
    }

    /** Returns the API port from which the members' ports were derived, or 0 if unknown. */
    public int recordedPort() {
        try {
            var fields = Files.exists(file()) ? readFields() : new String[0];
            return fields.length > 1 ? Integer.parseInt(fields[1]) : 0;
        } catch (IOException | NumberFormatException e) {
            throw unreadable(e);
        }
    }

    /** An empty directory is not a store: it may be a new volume. */
    private static boolean hasFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (var children = Files.list(directory)) {
            return children.findAny().isPresent();
        }
    }

    /** Returns the member count, or the default count if there is no store yet. */
    public int members() {
        return Math.max(1, recorded());
    }

    /** Returns how long a slow host may take to read or copy the store: one second per MiB. */
    public Duration loadTime() {
        return Duration.ofSeconds(new DataDirectoryLayout(dataDirectory).storeBytes() >> 20);
    }

    public void record(int members, int port) {
        write(members + " " + port);
    }

    /** Records only the count, for members that are not tied to specific ports yet. */
    public void record(int members) {
        write(Integer.toString(members));
    }

    private void write(String fields) {
        try {
            var unfinished = file().resolveSibling("state-members.new");
            Files.writeString(unfinished, fields + "\n");
            Files.move(unfinished, file(), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new StartupException(file() + " cannot be written: " + e.getMessage(), e);
        }
    }

    private String[] readFields() throws IOException {
        return Files.readString(file()).strip().split(" ");
    }

    private StartupException unreadable(Exception e) {
        return new StartupException(
                "cannot read the member count of the store in "
                        + dataDirectory
                        + ": "
                        + e.getMessage(),
                e);
    }

    private Path file() {
        return new DataDirectoryLayout(dataDirectory).storeMembers();
    }
}
