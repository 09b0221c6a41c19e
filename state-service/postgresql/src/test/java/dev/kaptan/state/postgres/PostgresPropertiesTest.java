package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.InvalidSettingException;
import dev.kaptan.state.StateProperties;
import dev.kaptan.state.StorageEnginePlugin;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import java.time.Duration;
import java.util.Map;

class PostgresPropertiesTest {

    private static final Binder EMPTY_BINDER = binder(Map.of());

    @Test
    void theStateServiceFindsTheEngineByItsName() {
        assertThat(StorageEnginePlugin.named("postgresql")).isInstanceOf(PostgresPlugin.class);
    }

    @Test
    void hasTheExpectedDatabaseDefaults() {
        assertThat(bindDatabase(Map.of()))
                .isEqualTo(
                        new PostgresProperties(
                                null, "kaptan", "", "kaptan_state", Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "url|postgres://db|kaptan.state.postgresql.url: 'postgres://db' does not begin with"
                        + " jdbc:postgresql:; use a URL such as"
                        + " jdbc:postgresql://127.0.0.1:5432/kaptan",
                "schema|My Schema|kaptan.state.postgresql.schema: 'My Schema' is not a valid name;"
                        + " use at most 48 lowercase letters, digits and '_'",
                "poll-interval|1m|kaptan.state.postgresql.poll-interval: PT1M is not within 10"
                        + " seconds; use a duration such as 1s",
            })
    void explainsInvalidDatabaseSettings(String property, String value, String message) {
        assertThatExceptionOfType(BindException.class)
                .isThrownBy(
                        () -> bindDatabase(Map.of("kaptan.state.postgresql." + property, value)))
                .satisfies(failure -> assertThat(failure).rootCause().hasMessage(message));
    }

    @Test
    void requiresAUrlWhenTheEngineIsSelected() {
        assertThatExceptionOfType(InvalidSettingException.class)
                .isThrownBy(() -> new PostgresPlugin().engine(common(), EMPTY_BINDER))
                .withMessage(
                        "kaptan.state.postgresql.url: is missing; use a URL such as"
                                + " jdbc:postgresql://127.0.0.1:5432/kaptan");
    }

    private static PostgresProperties bindDatabase(Map<String, String> properties) {
        return binder(properties).bindOrCreate("kaptan.state.postgresql", PostgresProperties.class);
    }

    private static StateProperties common() {
        return EMPTY_BINDER.bindOrCreate("kaptan.state", StateProperties.class);
    }

    private static Binder binder(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties));
    }
}
