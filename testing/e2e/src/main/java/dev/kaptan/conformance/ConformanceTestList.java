package dev.kaptan.conformance;

import java.io.BufferedReader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Kubernetes' public conformance list. */
final class ConformanceTestList {

    private static final List<String> TEST_NAMES =
            areas().values().stream().flatMap(List::stream).toList();

    private ConformanceTestList() {}

    /**
     * Returns the only test name that contains the fragment.
     *
     * @throws IllegalArgumentException if none or several match
     */
    static String testName(String fragment) {
        return oneOf(TEST_NAMES, fragment);
    }

    /** Like {@link #testName}, for other names. */
    static String oneOf(List<String> names, String fragment) {
        var found = names.stream().filter(each -> each.contains(fragment)).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    "\"%s\" must be part of one sentence of the list, is of %s"
                            .formatted(fragment, found));
        }
        return found.getFirst();
    }

    /** Returns the test names by area. */
    static Map<String, List<String>> areas() {
        return rows("list.tsv").stream()
                .collect(
                        Collectors.groupingBy(
                                List::getFirst,
                                TreeMap::new,
                                Collectors.mapping(row -> row.get(1), Collectors.toList())));
    }

    /** Reads a table on the class path, without its comments. */
    static List<List<String>> rows(String name) {
        try (var file = ConformanceTestList.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new FileNotFoundException(name + " is missing from the class path");
            }
            return new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split("\t")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
