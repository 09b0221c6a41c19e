package dev.kaptan.gateway.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Yaml;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnonymousAccessTest {

    private static AnonymousAccess read(String yaml) {
        return AnonymousAccess.read(Yaml.parseObject(yaml.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{enabled: true} | true | true",
                "{enabled: true, conditions: [{path: /livez}]} | true | false",
                "{enabled: false} | false | false",
                "{} | false | false"
            })
    void allowsTheConfiguredPaths(String anonymous, boolean livez, boolean version) {
        AnonymousAccess access = read("anonymous: " + anonymous);
        assertThat(access.allows("/livez")).isEqualTo(livez);
        assertThat(access.allows("/version")).isEqualTo(version);
        assertThat(access.allows("/livez/ping")).isEqualTo(version);
    }

    @Test
    void theAnonymousFieldIsOptional() {
        assertThat(read("kind: AuthenticationConfiguration")).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{conditions: [{path: /livez}]} | anonymous.conditions: enabled should be set to"
                        + " true when conditions are defined",
                "{enabled: 'no'} | anonymous.enabled: must be true or false",
                "{enabled: true, conditions: [{paths: /livez}]} | unknown field"
                        + " \"anonymous.conditions[0].paths\"",
                "{enabled: true, conditions: [{path: ''}]} | anonymous.conditions[0].path: must"
                        + " begin with '/'",
                "true | anonymous: must be an object"
            })
    void reportsInvalidFields(String anonymous, String message) {
        assertThatThrownBy(() -> read("anonymous: " + anonymous)).hasMessage(message);
    }
}
