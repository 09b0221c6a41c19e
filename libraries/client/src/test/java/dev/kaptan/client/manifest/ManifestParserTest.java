package dev.kaptan.client.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestParserTest {

    private static String map(String metadata) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  labels: {}\n  " + metadata + "\n";
    }

    /** In a URL, these names would address another object or cut off the query parameters. */
    @ParameterizedTest
    @CsvSource({"a/b,/", "../../nodes/x,/", "a?dryRun=All,?", "a#b,#", "a%2fb,%"})
    void rejectsNamesThatAlterTheUrlWithFileAndLine(String name, String sign) {
        for (var field : new String[] {"name", "namespace"}) {
            assertThatThrownBy(
                            () -> ManifestParser.parse("a.yaml", map(field + ": \"" + name + "\"")))
                    .isInstanceOf(ManifestException.class)
                    .hasMessage(
                            "a.yaml:5: metadata.%s: Invalid value: \"%s\": may not contain '%s'",
                            field, name, sign);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".", ".."})
    void rejectsDotAndDotDotAsNames(String name) {
        assertThatThrownBy(() -> ManifestParser.parse("a.yaml", map("name: " + name)))
                .hasMessageContaining("may not be '" + name + "'");
    }

    /** Roles may have such names. */
    @ParameterizedTest
    @ValueSource(strings = {"system:node", "A role.of_mine"})
    void leavesOtherNamesToServerValidation(String name) {
        assertThat(ManifestParser.parse("a.yaml", map("name: " + name))).hasSize(1);
    }

    @Test
    void reportsAFieldOfTheWrongType() {
        assertThatThrownBy(() -> ManifestParser.parse("a.yaml", map("annotations: [a]")))
                .hasMessage("a.yaml:5: metadata.annotations: has the wrong type");
        assertThatThrownBy(() ->
                        ManifestParser.parse(
                                "a.yaml",
                                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: &d"
                                        + " {a: *d}}"))
                .isInstanceOf(ManifestException.class)
                .hasMessageStartingWith("a.yaml:1: ");
    }
}
