package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.FixedGates;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks {@code feature-gates.yaml}, and keeps its reference page up to date. */
class FeatureGatesTest {

    private static final Path ROOT = Path.of("../..");
    private static final Path PAGE = ROOT.resolve("docs/reference/feature-gates.md");
    private static final JsonNode GATES = read();

    private static final String INTRODUCTION =
"""
# Feature gates

<!-- Generated from testing/differential/feature-gates.yaml with -Dkaptan.rewrite=golden. -->

Kubernetes %s enables %d feature gates by default. Kaptan [implements](../../testing/differential/feature-gates.yaml) %d of them, with [known differences](known-differences.md). It lacks the others:

| Gates | Reason |
|---|---|
""";

    private static JsonNode read() {
        try {
            return Yaml.parse(Files.readAllBytes(Path.of("feature-gates.yaml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the gates that are implemented or have a reason. */
    static List<String> enabled() {
        var covered = new ArrayList<>(GATES.required("implemented").propertyNames());
        GATES.required("missing").forEach(gates -> covered.addAll(Json.strings(gates)));
        return covered;
    }

    static boolean isNamed(FeatureGate gate, String name) {
        return gate.name().replace("_", "").equalsIgnoreCase(name);
    }

    @Test
    void everyEnabledGateIsImplementedOrHasAReason() {
        assertThat(enabled())
                .doesNotHaveDuplicates()
                .filteredOn(name ->
                        Stream.of(FeatureGate.values()).noneMatch(gate -> isNamed(gate, name)))
                .containsExactlyInAnyOrderElementsOf(
                        FixedGates.enabledIn(KubernetesRelease.DEFAULT));
    }

    @Test
    void theDefaultReleaseEnablesTheSameGates() {
        assertThat(FeatureGate.values())
                .allSatisfy(gate ->
                        assertThat(KubernetesRelease.DEFAULT.enables(gate))
                                .as(gate.name())
                                .isEqualTo(
                                        enabled().stream().anyMatch(name -> isNamed(gate, name))));
    }

    @Test
    void everyImplementingClassExists() throws IOException {
        var classes = new ArrayList<String>();
        for (var module :
                List.of(
                        "api-gateway",
                        "cluster",
                        "controller-service",
                        "libraries",
                        "node-agent",
                        "scheduler-service")) {
            collectSources(ROOT.resolve(module), classes);
        }

        assertThat(
                        GATES.required("implemented")
                                .valueStream()
                                .map(name -> name.asString() + ".java")
                                .filter(file -> !classes.contains(file)))
                .isEmpty();
    }

    private static void collectSources(Path directory, List<String> names) throws IOException {
        try (var entries = Files.list(directory)) {
            for (var entry : entries.toList()) {
                var name = entry.getFileName().toString();
                if (!Files.isDirectory(entry)) {
                    names.add(name);
                } else if (!List.of("target", "test").contains(name)) {
                    collectSources(entry, names);
                }
            }
        }
    }

    @Test
    void thePageListsEveryMissingGate() throws IOException {
        var expected =
                new StringBuilder(
                        INTRODUCTION.formatted(
                                KubernetesRelease.DEFAULT,
                                enabled().size(),
                                GATES.required("implemented").size()));
        GATES.required("missing")
                .forEachEntry((reason, gates) ->
                        expected.append(
                                "| %s | %s |\n"
                                        .formatted(
                                                String.join(", ", Json.strings(gates)), reason)));
        if (Recordings.isRewriting()) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE)
                .content()
                .as("run with -Dkaptan.rewrite=golden")
                .isEqualTo(expected.toString());
    }
}
