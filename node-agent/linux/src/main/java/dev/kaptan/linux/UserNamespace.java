package dev.kaptan.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /**
     * Returns whether all users and groups of an earlier namespace have the same IDs on the host in
     * a later one. Both arguments are results of {@link #describeIds}.
     */
    public static boolean keepsIds(String earlier, String later) {
        var before = List.of(earlier.split(" and ", 2));
        var after = List.of(later.split(" and ", 2));
        return before.size() == after.size()
                && isWithin(before.getFirst(), after.getFirst())
                && isWithin(before.getLast(), after.getLast());
    }

    private static boolean isWithin(String ranges, String others) {
        return IdRange.parse(ranges)
                .allMatch(range -> IdRange.parse(others).anyMatch(other -> other.includes(range)));
    }

    /**
     * Checks that a user or group exists in this namespace. With a single ID, none is checked,
     * because {@link SingleIdFilter} ignores changes to them.
     *
     * @param type {@code uid} or {@code gid}
     * @throws IOException with what an administrator must do
     */
    public static void requireId(String type, long id) throws IOException {
        long end =
                IdRange.parse(ranges(type + "_map").toString())
                        .mapToLong(IdRange::end)
                        .max()
                        .orElse(0);
        if (id >= end && !hasSingleId()) {
            throw new IOException(
                    "%s %d is beyond this node's subordinate IDs, which end at %d: lengthen the last range in /etc/sub%1$s, then run kaptan down and kaptan up"
                            .formatted(type, id, end - 1));
        }
    }

    /** A line of {@code uid_map} or {@code gid_map}. */
    private record IdRange(long start, long startOnHost, long length) {

        private static final Pattern LINE = Pattern.compile("(\\d+) (\\d+) (\\d+)");

        static Stream<IdRange> parse(String text) {
            return LINE.matcher(text)
                    .results()
                    .map(line ->
                            new IdRange(
                                    Long.parseLong(line.group(1)),
                                    Long.parseLong(line.group(2)),
                                    Long.parseLong(line.group(3))));
        }

        long end() {
            return start + length;
        }

        boolean includes(IdRange other) {
            return start <= other.start
                    && other.end() <= end()
                    && other.start - start == other.startOnHost - startOnHost;
        }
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
