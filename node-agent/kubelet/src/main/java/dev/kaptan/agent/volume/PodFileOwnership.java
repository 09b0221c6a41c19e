package dev.kaptan.agent.volume;

import dev.kaptan.linux.UserNamespace;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Gives a file that the agent has created in a Pod's directory to the Pod's user or group. */
final class PodFileOwnership {

    private PodFileOwnership() {}

    /**
     * Changes the owner or group. An agent without root cannot, and lets every user read the file
     * instead. Only the containers that mount it can reach it, because the Pods' directory is
     * private.
     *
     * @param type {@code uid} or {@code gid}
     */
    static void change(Path path, String type, int id) throws IOException {
        try {
            set(path, type, id);
        } catch (FileSystemException denied) {
            if (Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)) {

                throw denied;
            }
            if (!Files.isSymbolicLink(path)) {
                int mode =
                        (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
                Files.setAttribute(
                        path, "unix:mode", mode & 07777 | (Files.isDirectory(path) ? 0055 : 0044));
            }
        }
    }

    /** Like {@link #change}, without a fallback. The error names an ID that this node lacks. */
    static void set(Path path, String type, int id) throws IOException {
        try {
            Files.setAttribute(path, "unix:" + type, id, LinkOption.NOFOLLOW_LINKS);
        } catch (FileSystemException e) {
            UserNamespace.requireId(type, Integer.toUnsignedLong(id));
            throw e;
        }
    }
}
