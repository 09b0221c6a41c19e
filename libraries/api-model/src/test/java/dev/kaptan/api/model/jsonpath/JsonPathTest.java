package dev.kaptan.api.model.jsonpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.SampleObjects;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

class JsonPathTest {

    private final ObjectNode object =
            SampleObjects.tree(
                    """
                    spec: {replicas: 3, a.b: dotted}
                    status:
                      conditions:
                      - {type: Ready, status: 'True', count: 1}
                      - {type: Synced, status: 'False', count: 5}
                    """);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ".spec.replicas|3",
                "{.spec.replicas}|3",
                "$.spec.replicas|3",
                "spec.replicas|3",
                ".spec['a.b']|dotted",
                ".spec.a\\.b|dotted",
                ".status.conditions[0].type|Ready",
                ".status.conditions[-1].type|Synced",
                ".status.conditions[*].type|Ready,Synced",
                ".status.conditions[?(@.type==\"Ready\")].status|True",
                ".status.conditions[?(@.count>2)].type|Synced",
                ".status.conditions[?(@.missing)].type|''",
                "..type|Ready,Synced",
                ".nothing.here|''",
                ".status.conditions[7].type|''",
            })
    void evaluatesPrinterColumnPaths(String path, String expected) {
        assertThat(JsonPath.compile(path).print(object))
                .isEqualTo(expected == null ? "" : expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {".a[", ".a[x]", ".a[?(]", ".a[?(b)]"})
    void reportsWhereAPathIsMalformed(String path) {
        assertThatThrownBy(() -> JsonPath.compile(path))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("offset");
    }

    @Test
    void printsObjectsAsJson() {
        assertThat(JsonPath.compile(".spec").print(object)).startsWith("{\"replicas\":3");
    }
}
