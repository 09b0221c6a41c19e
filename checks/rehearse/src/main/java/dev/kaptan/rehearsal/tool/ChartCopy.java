package dev.kaptan.rehearsal.tool;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a chart out of links to the entries of another, which stays as it is. */
public final class ChartCopy {
    private ChartCopy() {}

    /** Returns a chart with another {@code values.yaml}. */
    public static Path withDefaults(Path chart, JsonNode values, Tools tools) throws IOException {
        var copy = without("values.yaml", chart, tools);
        Files.createSymbolicLink(copy.resolve("values.yaml"), tools.write(List.of(values)));
        return copy;
    }

    /** Returns a chart that lacks one entry, which the caller creates. */
    static Path without(String name, Path chart, Tools tools) throws IOException {
        var copy = Files.createDirectories(tools.newPath("chart"));
        try (var entries = Files.list(chart)) {
            for (var entry : entries.filter(each -> !each.endsWith(name)).toList()) {
                Files.createSymbolicLink(copy.resolve(entry.getFileName()), entry);
            }
        }
        return copy;
    }
}
