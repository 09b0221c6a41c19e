package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps the last section of the page of known differences equal to the accepted differences. */
class KnownDifferencesDocTest {
    private static final Path PAGE = Path.of("../../docs/reference/known-differences.md");
    private static final String HEADING = "## Differences in the comparison with Kubernetes\n";
    private static final String INTRODUCTION =
"""

<!-- Generated from testing/differential/accepted-differences.yaml with -Dkaptan.rewrite=golden. -->

A test suite sends the same requests to Kaptan and to Kubernetes 1.34 and 1.37, runs the same Pods on Kaptan and on 1.34, and fails on any difference that is not listed here. Of an error message, it compares the first line without the lists and objects that it shows. [`accepted-differences.yaml`](../../testing/differential/accepted-differences.yaml) has the reason for each.
""";

    @Test
    void listsEveryAcceptedDifference() throws IOException {
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(HEADING)) + section();
        if (Recordings.isRewriting()) {
            Files.writeString(PAGE, expected);
        }
        assertThat(PAGE).content().as("run with -Dkaptan.rewrite=golden").isEqualTo(expected);
    }

    private static String section() {
        var areas =
                AcceptedDifferences.ENTRIES.stream()
                        .collect(
                                Collectors.groupingBy(
                                        AcceptedDifferences.Entry::area,
                                        TreeMap::new,
                                        Collectors.toList()));
        var text = new StringBuilder(HEADING + INTRODUCTION);
        areas.forEach((area, entries) -> {
            text.append("\n### " + area + "\n\n");
            entries.forEach(
                    entry -> text.append("- " + releases(entry) + entry.difference() + "\n"));
        });
        return text.toString();
    }

    private static String releases(AcceptedDifferences.Entry entry) {
        return entry.releases().equals(KubernetesRelease.ALL)
                ? ""
                : entry.releases().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", "", ": "));
    }
}
