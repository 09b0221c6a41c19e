package dev.kaptan.agent.node;

import dev.kaptan.agent.spec.QuantityFormatter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads the huge pages that the host has preallocated.
 *
 * @param directory {@code /sys/kernel/mm/hugepages}, with a subdirectory for each page size
 */
record HugetlbCapacityReader(Path directory) {
    private static final String RESOURCE = "hugepages-";
    private static final Pattern SIZE = Pattern.compile("hugepages-(\\d+)kB");

    /** The page sizes that are always reported, even with zero pages. */
    private static final Map<String, Long> DEFAULT_SIZES =
            Map.of(RESOURCE + "2Mi", 0L, RESOURCE + "1Gi", 0L);

    /** Returns the huge page capacity in bytes by resource name, such as {@code hugepages-2Mi}. */
    Map<String, Long> bytes() {
        var found = new TreeMap<>(DEFAULT_SIZES);
        try (var sizes = Files.newDirectoryStream(directory)) {
            for (var size : sizes) {
                var name = SIZE.matcher(size.getFileName().toString());
                if (name.matches()) {
                    long page = Long.parseLong(name.group(1)) * 1024;
                    var pages = Files.readString(size.resolve("nr_hugepages")).strip();
                    found.put(
                            RESOURCE + QuantityFormatter.binary(page),
                            page * Long.parseLong(pages));
                }
            }
            return found;
        } catch (IOException unknown) {
            return DEFAULT_SIZES;
        }
    }
}
