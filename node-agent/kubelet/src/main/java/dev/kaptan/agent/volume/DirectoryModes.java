package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates directories that containers see, with modes that do not depend on the agent's umask. */
public final class DirectoryModes {

    public static final int PUBLIC = 0755;

    private DirectoryModes() {}

    /** Creates a {@link #PUBLIC} directory unless a file of any type is there. */
    public static void createIfMissing(Path path) throws IOException {
        if (Files.notExists(path)) {
            create(path, PUBLIC);
        }
    }

    /** Creates a directory unless it exists. Missing parents get {@link #PUBLIC}. */
    public static void create(Path directory, int mode) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        var parent = directory.getParent();
        if (parent != null) {
            create(parent, PUBLIC);
        }
        Files.createDirectories(directory); // another Pod may create it at the same time
        int setGid = (Integer) Files.getAttribute(directory, "unix:mode") & 02000;
        Files.setAttribute(directory, "unix:mode", mode | setGid);
    }
}
