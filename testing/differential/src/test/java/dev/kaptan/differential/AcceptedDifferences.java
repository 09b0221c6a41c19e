package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The entries of {@code accepted-differences.yaml}, which documents its format. */
public final class AcceptedDifferences {
    private static final Path FILE = Path.of("accepted-differences.yaml");
    private static final int MAX_REPORTED = 40;

    /** One reason, with the differences that it explains. */
    record Entry(
            String area,
            String difference,
            String reason,
            List<KubernetesRelease> releases,
            Pattern cases,
            Pattern values) {
        private static Entry of(JsonNode entry) {
            return new Entry(
                    entry.required("area").asString(),
                    entry.required("difference").asString(),
                    entry.required("reason").asString(),
                    entry.has("releases")
                            ? Json.strings(entry.get("releases")).stream()
                                    .map(KubernetesRelease::parse)
                                    .toList()
                            : KubernetesRelease.ALL,
                    Pattern.compile(entry.required("cases").asString()),
                    Pattern.compile(entry.required("values").asString()));
        }

        boolean explains(KubernetesRelease release, Difference found) {
            return releases.contains(release)
                    && cases.matcher(found.caseName()).find()
                    && values.matcher(found.summary()).find();
        }
    }

    static final List<Entry> ENTRIES = read();

    private AcceptedDifferences() {}

    private static List<Entry> read() {
        try {
            return Yaml.parse(Files.readAllBytes(FILE)).valueStream().map(Entry::of).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the differences that have no stated reason. */
    public static List<Difference> unexplained(
            KubernetesRelease release, Collection<Difference> found) {
        return found.stream()
                .filter(difference ->
                        ENTRIES.stream().noneMatch(entry -> entry.explains(release, difference)))
                .toList();
    }

    /** Fails if a difference has no stated reason. The message groups equal differences. */
    public static void requireExplained(KubernetesRelease release, Collection<Difference> found) {
        list(found);
        var groups =
                unexplained(release, found).stream()
                        .collect(
                                Collectors.groupingBy(
                                        Difference::summary,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        if (!groups.isEmpty()) {
            throw new AssertionError(
                    groups.values().stream()
                            .limit(MAX_REPORTED)
                            .map(AcceptedDifferences::describe)
                            .collect(
                                    Collectors.joining(
                                            "\n",
                                            groups.size()
                                                    + " differences from Kubernetes "
                                                    + release
                                                    + ":\n",
                                            "")));
        }
    }

    /**
     * Appends all differences, also the accepted ones, to the file of {@code -Dkaptan.differences}.
     */
    private static void list(Collection<Difference> found) {
        var file = System.getProperty("kaptan.differences");
        if (file != null) {
            try {
                Files.write(
                        Path.of(file),
                        found.stream()
                                .map(each -> each.caseName() + "\t" + each.summary())
                                .toList(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String describe(List<Difference> group) {
        var first = group.getFirst();
        return "%s%n    in %s%s"
                .formatted(
                        first.summary(),
                        first.caseName(),
                        group.size() == 1 ? "" : " and " + (group.size() - 1) + " more");
    }
}
