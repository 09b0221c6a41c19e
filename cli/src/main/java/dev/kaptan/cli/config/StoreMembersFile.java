package dev.kaptan.cli.config;

import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.startup.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * How many members the store in a data directory has, and the API's port that theirs followed from:
 * they find each other by their ports. The directory remembers both.
 */
public record StoreMembersFile(Path dataDirectory) {

    /** 0 where there is no store yet; one that says nothing has one member. */
    public int recorded() {
        try {
            if (Files.exists(file())) {
                return Integer.parseInt(words()[0]);
            }
            return isFilled(dataDirectory.resolve(StoreMember.directory(0))) ? 1 : 0;
        } catch (IOException | NumberFormatException e) {
            throw unreadable(e);
        }
    }

    /** The API's port that the members' followed from, 0 where it is not known. */
    public int recordedPort() {
        try {
            var words = Files.exists(file()) ? words() : new String[0];
            return words.length > 1 ? Integer.parseInt(words[1]) : 0;
        } catch (IOException | NumberFormatException e) {
            throw unreadable(e);
        }
    }

    /** An empty directory is not a store: it may be a new volume. */
    private static boolean isFilled(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (var children = Files.list(directory)) {
            return children.findAny().isPresent();
        }
    }

    /** How many it has, or will have if it is made now without another word. */
    public int members() {
        return Math.max(1, recorded());
    }

    /** How long a slow host may take to read or copy the store: a second per MiB. */
    public Duration loadTime() {
        return Duration.ofSeconds(new DataDirectoryLayout(dataDirectory).storeBytes() >> 20);
    }

    public void record(int members, int port) {
        write(members + " " + port);
    }

    /** Of members that may find each other by any ports from now on. */
    public void record(int members) {
        write(Integer.toString(members));
    }

    private void write(String words) {
        try {
            var unfinished = file().resolveSibling("state-members.new");
            Files.writeString(unfinished, words + "\n");
            Files.move(unfinished, file(), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new StartupException(file() + " cannot be written: " + e.getMessage(), e);
        }
    }

    private String[] words() throws IOException {
        return Files.readString(file()).strip().split(" ");
    }

    private StartupException unreadable(Exception e) {
        return new StartupException(
                "how many members the store in "
                        + dataDirectory
                        + " has cannot be read: "
                        + e.getMessage(),
                e);
    }

    private Path file() {
        return dataDirectory.resolve("state-members");
    }
}
