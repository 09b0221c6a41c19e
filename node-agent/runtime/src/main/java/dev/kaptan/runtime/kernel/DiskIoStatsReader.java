package dev.kaptan.runtime.kernel;

import dev.kaptan.runtime.ExtendedContainerStats.DiskIoStats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the block I/O counters of a cgroup.
 *
 * @param devices {@code /sys/dev/block}, whose {@code major:minor} symlinks end with the device
 *     names
 */
record DiskIoStatsReader(Path devices) {

    private static final String OPERATIONS = "operations ";
    private static final String BYTES = "bytes ";

    List<DiskIoStats> of(ProcessCgroup group) throws IOException {
        var counts = new TreeMap<String, Map<String, Long>>();
        var directory = group.find("blkio");
        if (directory == null) {
            return List.of();
        }
        if (group.isUnified()) {
            readUnified(ProcessCgroup.text(directory.resolve("io.stat")), counts);
        } else {
            read(directory.resolve("blkio.throttle.io_serviced"), OPERATIONS, counts);
            read(directory.resolve("blkio.throttle.io_service_bytes"), BYTES, counts);
        }
        return counts.entrySet().stream()
                .map(each -> disk(each.getKey(), each.getValue()))
                .toList();
    }

    private DiskIoStats disk(String device, Map<String, Long> counts) {
        return new DiskIoStats(
                name(device),
                counts.getOrDefault(OPERATIONS + "Read", 0L),
                counts.getOrDefault(OPERATIONS + "Write", 0L),
                counts.getOrDefault(BYTES + "Read", 0L),
                counts.getOrDefault(BYTES + "Write", 0L));
    }

    private String name(String device) {
        try {
            return "/dev/" + Files.readSymbolicLink(devices.resolve(device)).getFileName();
        } catch (IOException unknown) {
            return "/dev/block/" + device;
        }
    }

    /** Parses cgroup v1 lines like {@code 8:0 Read 12}, skipping the total for all devices. */
    private static void read(Path file, String what, Map<String, Map<String, Long>> counts)
            throws IOException {
        for (var line : ProcessCgroup.text(file).lines().toList()) {
            var fields = line.split(" ");
            if (fields.length == 3) {
                of(counts, fields[0]).put(what + fields[1], Long.valueOf(fields[2]));
            }
        }
    }

    /** Parses cgroup v2 lines like {@code 8:0 rbytes=1 wbytes=2 rios=3 wios=4}. */
    private static void readUnified(String text, Map<String, Map<String, Long>> counts) {
        var names =
                Map.of(
                        "rbytes", BYTES + "Read",
                        "wbytes", BYTES + "Write",
                        "rios", OPERATIONS + "Read",
                        "wios", OPERATIONS + "Write");
        for (var line : text.lines().toList()) {
            var fields = line.split(" ");
            for (var word : fields) {
                var pair = word.split("=", 2);
                var name = names.get(pair[0]);
                if (name != null && pair.length == 2) {
                    of(counts, fields[0]).put(name, Long.valueOf(pair[1]));
                }
            }
        }
    }

    private static Map<String, Long> of(Map<String, Map<String, Long>> counts, String device) {
        return counts.computeIfAbsent(device, unseen -> new TreeMap<>());
    }
}
