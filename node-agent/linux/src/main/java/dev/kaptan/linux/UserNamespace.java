package dev.kaptan.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The user namespace of this process. */
public final class UserNamespace {

    private UserNamespace() {}

    /** Returns false in an unprivileged system container, and in a rootless engine's container. */
    public static boolean isInitial() {
        try {
            return Files.readString(Path.of("/proc/self/gid_map")).contains("4294967295");
        } catch (IOException noUserNamespaces) {
            return true;
        }
    }
}
