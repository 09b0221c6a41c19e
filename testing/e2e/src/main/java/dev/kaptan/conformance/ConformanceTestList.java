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
        var found = TEST_NAMES.stream().filter(each -> each.contains(fragment)).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    "\"%s\" must be part of one sentence of the list, is of %s"
                            .formatted(fragment, found));
        }
        return found.getFirst();
    }

    /** Returns the test names by area. */
    static Map<String, List<String>> areas() {
        try (var file = ConformanceTestList.class.getResourceAsStream("list.tsv")) {
            if (file == null) {
                throw new FileNotFoundException("list.tsv is missing from the class path");
            }
            return new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t"))
                    .collect(
                            Collectors.groupingBy(
                                    columns -> columns[0],
                                    TreeMap::new,
                                    Collectors.mapping(
                                            columns -> columns[1], Collectors.toList())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
