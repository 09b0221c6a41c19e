package dev.kaptan.agent.node;

import dev.kaptan.agent.spec.QuantityFormatter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The huge pages that a machine has set aside.
 *
 * @param folder {@code /sys/kernel/mm/hugepages}, with a folder for each size of page
 */
record HugePages(Path folder) {
    private static final String RESOURCE = "hugepages-";
    private static final Pattern SIZE = Pattern.compile("hugepages-(\\d+)kB");

    /** Nodes list these sizes, also with no page of them. */
    private static final Map<String, Long> USUAL =
            Map.of(RESOURCE + "2Mi", 0L, RESOURCE + "1Gi", 0L);

    /** Bytes by the name of the resource, such as {@code hugepages-2Mi}. */
    Map<String, Long> bytes() {
        var found = new TreeMap<>(USUAL);
        try (var sizes = Files.newDirectoryStream(folder)) {
            for (var size : sizes) {
                var name = SIZE.matcher(size.getFileName().toString());
                if (name.matches()) {
                    long page = Long.parseLong(name.group(1)) * 1024;
                    var pages = Files.readString(size.resolve("nr_hugepages")).strip();
                    found.put(RESOURCE + QuantityFormatter.binary(page), page * Long.parseLong(pages));
                }
            }
            return found;
        } catch (IOException unknown) {
            return USUAL;
        }
    }
}
