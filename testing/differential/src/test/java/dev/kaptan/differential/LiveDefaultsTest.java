package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Compares what a new cluster has with upstream's API server: feature gates, roles and bindings.
 * Kaptan's lists are those of the newest release, so less is compared with an earlier one.
 */
@Tag("nightly")
class LiveDefaultsTest {

    private static final Pattern GATE =
            Pattern.compile("(?m)^kubernetes_feature_enabled\\{name=\"(\\w+)\".* (\\d)$");

    private static UpstreamControlPlane upstream;
    private static KaptanControlPlane kaptan;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        upstream = UpstreamControlPlane.start(directory);
        kaptan = new KaptanControlPlane(UpstreamControlPlane.release());
    }

    @AfterAll
    static void stop() {
        try (var _ = upstream;
                var _ = kaptan) {
            // Either is null if the start has failed.
        }
    }

    private static boolean isNewest() {
        return UpstreamControlPlane.release().equals(KubernetesRelease.DEFAULT);
    }

    @Test
    void enablesTheSameFeatureGates() {
        var enabled =
                GATE.matcher(upstream.client().send(Request.get("/metrics")).body().asString())
                        .results()
                        .filter(gate -> gate.group(2).equals("1"))
                        .map(gate -> gate.group(1))
                        .toList();

        assertThat(FeatureGate.values())
                .filteredOn(gate ->
                        UpstreamControlPlane.release().enables(gate)
                                != enabled.stream()
                                        .anyMatch(name -> FeatureGatesTest.isNamed(gate, name)))
                .isEmpty();
        if (isNewest()) {
            var listed = FeatureGatesTest.enabled();
            var differing = new TreeSet<>(enabled);
            differing.addAll(listed);
            differing.removeIf(name -> enabled.contains(name) && listed.contains(name));
            assertThat(differing).as("enabled or listed, but not both").isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"clusterroles", "roles", "clusterrolebindings", "rolebindings"})
    void hasTheSameRolesAndBindings(String resource) {
        var theirs = grants(upstream.client(), resource);
        var ours = grants(kaptan.client(), resource);

        assertThat(ours.keySet()).containsAll(theirs.keySet());
        if (isNewest()) {
            theirs.forEach((name, grants) ->
                    assertThat(ours.get(name))
                            .as(name)
                            .containsExactlyInAnyOrderElementsOf(grants));
        }
    }

    /** Returns each object's labels, subjects and single permissions, however rules group them. */
    private static Map<String, Set<String>> grants(ApiClient client, String resource) {
        var byName = new TreeMap<String, Set<String>>();
        var list =
                client.send(Request.get("/apis/rbac.authorization.k8s.io/v1/" + resource))
                        .orThrow();
        for (var object : list.path("items")) {
            var grants = new TreeSet<String>();
            for (var part : List.of("/metadata/labels", "/aggregationRule", "/roleRef")) {
                grants.add(part + Observation.of(object.at(part)).leaves());
            }
            object.path("subjects")
                    .forEach(subject -> grants.add(Observation.of(subject).leaves().toString()));
            object.path("rules").forEach(rule -> grants.addAll(permissions(rule)));
            byName.put(
                    Json.text(object, "metadata", "namespace")
                            + "/"
                            + Json.text(object, "metadata", "name"),
                    grants);
        }
        return byName;
    }

    private static List<String> permissions(JsonNode rule) {
        var permissions = List.of("");
        for (var field :
                List.of("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs")) {
            var values = Json.strings(rule.path(field));
            if (!values.isEmpty()) {
                permissions =
                        permissions.stream()
                                .flatMap(start -> values.stream().map(value -> start + " " + value))
                                .toList();
            }
        }
        return permissions;
    }
}
