package dev.kaptan.api.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.Set;

class JsonTest {

    @Test
    void reportsWhereTextIsMalformed() {
        assertThatThrownBy(() -> Json.parse("{\"a\": tru}"))
                .isInstanceOfSatisfying(
                        MalformedBodyException.class,
                        e -> assertThat(e.offset()).isBetween(6L, 10L))
                .hasMessageContaining("line 1, column");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"a\":1}{}", "{'a':1}", "{\"a\":1,}", "nul", "[1,]"})
    void rejectsAnythingButASingleDocument(String text) {
        assertThatThrownBy(() -> Json.parse(text)).isInstanceOf(MalformedBodyException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1e9999999999]", "{\"a\":1,\"a\":1e-9999999999}"})
    void rejectsAnExponentOutOfRange(String text) {
        byte[] json = text.getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> Json.parse(json)).isInstanceOf(MalformedBodyException.class);
        assertThatThrownBy(() -> Json.parseMerging(json))
                .isInstanceOf(MalformedBodyException.class);
    }

    @Test
    void rejectsExcessiveNesting() {
        String deep = "[".repeat(100_000);
        assertThatThrownBy(() -> Json.parse(deep)).isInstanceOf(MalformedBodyException.class);
    }

    @Test
    void findsDuplicateFieldsAndTheirPaths() {
        byte[] json =
                "{\"a\":1,\"b\":[{\"x\":1},{\"x\":1,\"x\":2}],\"a\":{\"a\":0}}"
                        .getBytes(StandardCharsets.UTF_8);
        assertThat(Json.flaggedFields(json, Set.of()).stream().map(Json.FlaggedField::path))
                .containsExactly("b[1].x", "a");
        assertThat(Json.parseObject(json).path("a").isObject()).as("the last one counts").isTrue();
    }

    @Test
    void keepsNumbersExactly() {
        String text = "{\"a\":12345678901234567890,\"b\":0.1,\"c\":9007199254740993}";
        assertThat(new String(Json.bytes(Json.parse(text)), StandardCharsets.UTF_8))
                .isEqualTo(text);
    }

    @Test
    void readsAndWritesYaml() {
        byte[] yaml = "a: 1\nb:\n- c: 'yes'\n- d: \"1\"\n".getBytes(StandardCharsets.UTF_8);
        var tree = Yaml.parse(yaml);
        assertThat(tree.path("b").path(1).path("d").isString()).isTrue();
        assertThat(Yaml.parse(Yaml.bytes(tree))).isEqualTo(tree);
        assertThat(Yaml.duplicateKeys("a: 1\nb: 2\n".getBytes(StandardCharsets.UTF_8))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes",
                "n",
                "010",
                "0x1F",
                "1e3",
                ".5",
                "1_000",
                "~",
                "",
                "<<",
                "a: b",
                "- a",
                "#",
                " a",
                "a\n",
                "a\tb",
                "\u2028",
                "12:30",
                "2020-01-01",
                "=",
                "!x",
                "&a",
                "*a",
                "%",
                "@",
                "`",
                "'",
                "\"",
                "|",
                ">",
                "null",
                "-",
                "?",
                ":",
                "{",
                "[",
                ",",
                "+",
                "1.",
                "\u0007"
            })
    void yamlPreservesStrings(String text) {
        var tree = Json.object().put(text, text);
        tree.putArray("list").add(text);
        assertThat(Yaml.parse(Yaml.bytes(tree))).isEqualTo(tree);
    }

    @Test
    void yamlExpandsAliasesUpToALimit() {
        assertThat(yaml("a: &x {b: 1}\nc: *x\nd:\n  <<: *x\n  e: 2\n"))
                .isEqualTo(Json.parse("{\"a\":{\"b\":1},\"c\":{\"b\":1},\"d\":{\"b\":1,\"e\":2}}"));
        var laughs = new StringBuilder("a0: &a0 ha\n");
        for (int i = 1; i < 12; i++) {
            laughs.append("a%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ",").repeat(9)));
        }
        assertThatThrownBy(() -> yaml(laughs.toString()))
                .isInstanceOf(MalformedBodyException.class)
                .hasMessage("document contains excessive aliasing");
        assertThatThrownBy(() -> yaml("a: &a [*a]")).isInstanceOf(MalformedBodyException.class);
        assertThatThrownBy(() -> yaml("[".repeat(100_000)))
                .isInstanceOf(MalformedBodyException.class);
    }

    private static JsonNode yaml(String text) {
        return Yaml.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void createsMissingObjectsAlongAPath() {
        var tree = Json.object();
        Json.ensureObject(tree, "spec", "template").put("x", 1);
        assertThat(Json.at(tree, "spec", "template", "x").asInt()).isOne();
        assertThat(Json.text(tree, "spec", "missing")).isEmpty();
    }
}
