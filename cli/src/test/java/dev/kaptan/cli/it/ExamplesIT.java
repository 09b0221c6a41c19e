package dev.kaptan.cli.it;

import static dev.kaptan.cli.cluster.TestCluster.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Tests that manifests using the fields of the Kubernetes documentation's examples behave as
 * documented. Each file in {@code examples} ends with fragments of the expected objects.
 */
@Tag("nightly")
class ExamplesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Path EXAMPLES = Path.of("src/test/resources/examples");
    private static final String EXPECTED_SEPARATOR = "--- # promised\n";
    private static final List<String> ZONES = List.of("a", "a", "b", "b");

    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void applyAll() throws IOException {
        assumeThat(ExternalTools.kubectlInstalled()).as("kubectl is installed").isTrue();
        cluster = LaunchedCluster.up(ZONES.size(), "--engine", "simulated");
        for (int i = 0; i < ZONES.size(); i++) {
            var zone = "topology.kubernetes.io/zone=" + ZONES.get(i);
            cluster.get("label", "node", "node-" + (i + 1), zone);
        }
        cluster.get("taint", "node", "node-4", "node-role.kubernetes.io/control-plane:NoSchedule");
        for (var example : examples()) {
            cluster.get("create", "namespace", example);
        }
        for (var example : examples()) {
            cluster.get("wait", "--for=create", "serviceaccount/default", "-n", example);
            cluster.get("config", "set-context", "--current", "--namespace", example);
            cluster.apply(text(example)[0]).orThrow();
        }
    }

    static List<String> examples() throws IOException {
        try (var files = Files.list(EXAMPLES)) {
            return files.map(each -> each.getFileName().toString().replace(".yaml", ""))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the manifest and the expected objects. */
    private static String[] text(String example) {
        try {
            return Files.readString(EXAMPLES.resolve(example + ".yaml"))
                    .split(EXPECTED_SEPARATOR, 2);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void behavesAsDocumented(String example) {
        var promises = new Load(LoadSettings.builder().build()).loadFromString(text(example)[1]);
        ArrayNode all = JsonMapper.shared().valueToTree(promises);
        assertThat(all).isNotEmpty();
        all.forEach(expected -> awaitExpected(example, expected));
    }

    private static void awaitExpected(String example, JsonNode expected) {
        eventually(
                expected.toString(),
                TIMEOUT,
                () -> objects(example, expected),
                objects -> matchesExpected(expected, objects));
    }

    private static JsonNode objects(String example, JsonNode expected) {
        var kind = expected.path("kind").asString();
        var namespace = expected.at("/metadata/namespace").asString(example);
        var text = cluster.get("get", kind, "-n", namespace, "-o", "json");
        return JsonMapper.shared().readTree(text).path("items");
    }

    private static boolean matchesExpected(JsonNode expected, JsonNode objects) {
        var part = (ObjectNode) expected.deepCopy();
        boolean absent = part.remove("absent") != null;
        return objects.valueStream().anyMatch(each -> contains(each, part)) != absent;
    }

    /** Returns whether an object contains at least these fields, or a list these items. */
    private static boolean contains(JsonNode whole, JsonNode part) {
        if (part.isObject()) {
            return part.properties().stream()
                    .allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
        }
        if (part.isArray()) {
            return part.valueStream()
                    .allMatch(item -> whole.valueStream().anyMatch(each -> contains(each, item)));
        }
        return whole.asString("").equals(part.asString());
    }
}
