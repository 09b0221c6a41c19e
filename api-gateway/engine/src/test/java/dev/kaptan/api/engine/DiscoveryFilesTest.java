package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the discovery documents of a new server with golden files. {@code mvn -pl
 * api-gateway/engine -am test -Dtest=DiscoveryFilesTest -Dkaptan.rewrite=golden
 * -Dsurefire.failIfNoSpecifiedTests=false} regenerates the files.
 */
class DiscoveryFilesTest {

    private static final Path DIRECTORY = Path.of("src/test/resources/discovery");
    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /** The maximum length of a node that is printed on one line. */
    private static final int MAX_LINE_LENGTH = 250;

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Stream<String> paths() {
        var paths = new ArrayList<>(List.of("/api", "/api/v1", "/apis"));
        for (JsonNode group : server.get("/apis").path("groups")) {
            paths.add("/apis/" + Json.text(group, "name"));
            for (JsonNode version : group.path("versions")) {
                paths.add("/apis/" + Json.text(version, "groupVersion"));
            }
        }
        return paths.stream();
    }

    @ParameterizedTest
    @MethodSource("paths")
    void documentsMatchTheGoldenFiles(String path) throws IOException {
        check(path.substring(1).replace('/', '_'), server.get(path));
    }

    @ParameterizedTest
    @MethodSource("roots")
    void aggregatedDocumentsMatchTheGoldenFiles(String path) throws IOException {
        var response = server.send(call("GET", path, "").accepting(AGGREGATED));
        check(path.substring(1) + "_aggregated", TestServer.tree(response));
    }

    private static Stream<String> roots() {
        return Stream.of("/api", "/apis");
    }

    @Test
    void noFileIsLeftOver() throws IOException {
        try (var files = Files.list(DIRECTORY)) {
            assertThat(files).hasSize((int) (paths().count() + roots().count()));
        }
    }

    private static void check(String name, JsonNode document) throws IOException {
        var file = DIRECTORY.resolve(name + ".json");
        var text = new StringBuilder();
        print(document, "", text);
        text.append('\n');
        if (System.getProperty("kaptan.rewrite", "").equals("golden")) {
            Files.createDirectories(DIRECTORY);
            Files.writeString(file, text);
        }
        assertThat(file).as("make it with -Dkaptan.rewrite=golden").exists();
        assertThat(text.toString()).isEqualTo(Files.readString(file));
    }

    /** Short parts stand on a line of their own, so that changes are easy to see. */
    private static void print(JsonNode node, String indent, StringBuilder out) {
        var whole = node.toString();
        if (node.isValueNode() || !indent.isEmpty() && whole.length() <= MAX_LINE_LENGTH) {
            out.append(whole);
            return;
        }
        var inner = indent + "  ";
        out.append(node.isArray() ? '[' : '{');
        var separator = "\n";
        if (node.isArray()) {
            for (var each : node) {
                out.append(separator).append(inner);
                print(each, inner, out);
                separator = ",\n";
            }
        } else {
            for (var field : node.properties()) {
                out.append(separator).append(inner).append('"').append(field.getKey());
                out.append("\": ");
                print(field.getValue(), inner, out);
                separator = ",\n";
            }
        }
        out.append('\n').append(indent).append(node.isArray() ? ']' : '}');
    }
}
