package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientVersionCheckTest {

    @ParameterizedTest
    @ValueSource(strings = {"8.0.0", "8.1-SNAPSHOT", "10.2.1"})
    void acceptsNewClientVersions(String version) {
        assertThatCode(() -> Kaptan.requireClient(version)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"7.4.1", "6.13.4"})
    void rejectsAnOlderClientAndNamesItsVersion(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> Kaptan.requireClient(version))
                .withMessageContainingAll("needs version 8", "has " + version);
    }
}
