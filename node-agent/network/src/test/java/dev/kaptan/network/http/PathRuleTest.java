package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathRuleTest {

    @ParameterizedTest
    @CsvSource({
        "/a/b, /a/b/c%20d, /c%20d",
        "/a/b, //a///%62//c, //c",
        "/a/b/, /a/b, ''",
        "/, /x, /x",
        "/, //x, //x"
    })
    void keepsTheRemainderOfAPathUnchanged(String rule, String path, String rest) {
        assertThat(new PathRule(rule, false).remainder(path)).isEqualTo(rest);
    }
}
