package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Maps the IDs of a new user namespace: the user becomes root, and its subordinate IDs follow. */
enum SubordinateIds {
    USERS("uid"),
    GROUPS("gid");

    private final String kind;

    SubordinateIds(String kind) {
        this.kind = kind;
    }

    /** Maps the user's ranges (subuid(5)), or only its own ID if the host grants none. */
    void mapFor(long pid) throws IOException, InterruptedException {
        var self = Path.of("/proc/self");
        var own = Files.getAttribute(self, "unix:" + kind).toString();
        var file = Path.of("/etc/sub" + kind);
        var owners =
                List.of(
                        System.getProperty("user.name"),
                        Files.getAttribute(self, "unix:uid").toString());
        var ranges =
                Files.isReadable(file)
                        ? ranges(Files.readAllLines(file, StandardCharsets.ISO_8859_1), owners)
                        : List.<String>of();
        var command =
                new ArrayList<>(List.of("new" + kind + "map", Long.toString(pid), "0", own, "1"));
        command.addAll(ranges);
        if (ranges.isEmpty() || !Program.of(command).await().succeeded()) {
            var process = Path.of("/proc", Long.toString(pid));
            if (this == GROUPS) {
                Files.writeString(process.resolve("setgroups"), "deny");
            }
            Files.writeString(process.resolve(kind + "_map"), "0 " + own + " 1");
        }
    }

    /** Returns the arguments of newuidmap(1) that map the owners' ranges, from ID 1 on. */
    static List<String> ranges(List<String> lines, List<String> owners) {
        var arguments = new ArrayList<String>();
        long next = 1;
        var ranges =
                lines.stream()
                        .filter(line -> line.matches("[^:]+:\\d{1,10}:[1-9]\\d{0,9}"))
                        .map(line -> List.of(line.split(":", 3)))
                        .filter(fields -> owners.contains(fields.getFirst()))
                        .map(fields -> fields.subList(1, 3))
                        .distinct()
                        .toList();
        for (var range : ranges) {
            arguments.add(Long.toString(next));
            arguments.addAll(range);
            next += Long.parseLong(range.getLast());
        }
        return arguments;
    }
}
