package dev.kaptan.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The user namespace of this process (user_namespaces(7)). */
public final class UserNamespace {
    private static final String ALL_IDS = "0 0 4294967295";

    private UserNamespace() {}

    /** Returns false in an unprivileged system container, and in a rootless engine's container. */
    public static boolean isInitial() {
        return ranges("gid_map").getFirst().endsWith(" 4294967295");
    }

    /** Returns whether root is the only user, or the only group. */
    public static boolean hasSingleId() {
        return isSingle(ranges("uid_map")) || isSingle(ranges("gid_map"));
    }

    private static boolean isSingle(List<String> ranges) {
        return ranges.size() == 1 && ranges.getFirst().endsWith(" 1");
    }

    /** Describes the host's IDs behind the users and groups, in one line. */
    public static String describeIds() {
        return "users %s and groups %s".formatted(ranges("uid_map"), ranges("gid_map"));
    }

    private static List<String> ranges(String file) {
        try {
            return Files.readAllLines(Path.of("/proc/self", file)).stream()
                    .map(line -> line.strip().replaceAll(" +", " "))
                    .toList();
        } catch (IOException noUserNamespaces) {
            return List.of(ALL_IDS);
        }
    }
}
