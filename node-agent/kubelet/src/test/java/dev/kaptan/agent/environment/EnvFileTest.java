package dev.kaptan.agent.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvFileTest {

    private static final String FILE =
            """
            # A='commented out'

              A='$literal \\n' # comment
            LINES='one
            B=not an assignment'
            SPACE= 'ignored'
            B='b'
            B='second'\
            """;

    @Test
    void returnsTheFirstValueLiterally() {
        assertThat(EnvFile.value(FILE, "A")).isEqualTo("$literal \\n");
        assertThat(EnvFile.value(FILE, "LINES")).isEqualTo("one\nB=not an assignment");
        assertThat(EnvFile.value(FILE, "B")).isEqualTo("b");
        assertThat(EnvFile.value(FILE, "SPACE")).isNull();
        assertThat(EnvFile.value(FILE, "C")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=a", "A=\"a\"", "A ='a'", "='a'", "A", "A='a", "A='a' b"})
    void rejectsAnythingButSingleQuotedValues(String line) {
        assertThatThrownBy(() -> EnvFile.value(line, "A")).hasMessage("couldn't parse env file");
    }
}
