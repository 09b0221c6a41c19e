package dev.kaptan.agent.volume;

import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.cgroup.RootCommands;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Gives a file that the agent has created in a Pod's directory to the Pod's user or group. */
final class PodFileOwnership {

    private static final int FILES_PER_COMMAND = 200;

    private PodFileOwnership() {}

    /**
     * Gives files to a user, and to the group of root.
     *
     * @param helper acts for an agent without root; null if it needs none
     */
    static void giveTo(int uid, List<Path> files, @Nullable RootCommands helper)
            throws IOException {
        if (helper == null) {
            for (var file : files) {
                set(file, "uid", uid);
            }
            return;
        }
        for (int first = 0; first < files.size(); first += FILES_PER_COMMAND) {
            var some = files.stream().skip(first).limit(FILES_PER_COMMAND).map(Path::toString);
            helper.runAsRoot(Stream.concat(Stream.of("chown", "-h", uid + ":0"), some).toList());
        }
    }

    /**
     * Changes the owner or group. The error names an ID that this node lacks.
     *
     * @param type {@code uid} or {@code gid}
     */
    static void set(Path path, String type, int id) throws IOException {
        try {
            Files.setAttribute(path, "unix:" + type, id, LinkOption.NOFOLLOW_LINKS);
        } catch (FileSystemException e) {
            UserNamespace.requireId(type, Integer.toUnsignedLong(id));
            throw e;
        }
    }
}
