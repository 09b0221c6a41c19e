package dev.kaptan.api.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTabsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n\t\t\"a\":\t\t{\n\t\t\t\"b\": \"x\\ty\",\n\t\t}\n\t}",
                "a: {\n\t\tb: 'x\ty'\n}",
                "a:\n  b:\t\tx\ty\t\t# a comment",
                "a:\t\n  b:\t|-\n    x\ty\n",
                "# \uD83D\uDE00\uD83D\uDE00\uD83D\uDE00\na:\t{\t\tb:\t\t\"x\ty\"\t\t}"
            })
    void tabsSeparateTokensAndStayInScalars(String yaml) {
        assertThat(Yaml.parse(yaml.getBytes(UTF_8)))
                .isEqualTo(Json.parse("{\"a\": {\"b\": \"x\\ty\"}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:\n\tb: c", "a:\t{}\nb:\n\tc: d"})
    void tabsCannotIndentABlock(String yaml) {
        assertThatThrownBy(() -> Yaml.parse(yaml.getBytes(UTF_8)))
                .isInstanceOf(MalformedBodyException.class)
                .hasMessageContaining("found character that cannot start any token");
    }
}
