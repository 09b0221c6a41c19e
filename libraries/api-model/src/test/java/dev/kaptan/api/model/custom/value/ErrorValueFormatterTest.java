package dev.kaptan.api.model.custom.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorValueFormatterTest {
    @ParameterizedTest
    @CsvSource({
        "123456.5, 123456.5, 123456.5",
        "1234567.5, 1.2345675e+06, 1234567.5",
        "1234567, 1234567, 1234567",
        "0.00001, 1e-05, 0.00001"
    })
    void numbersLookAsInGo(String number, String text, String json) {
        assertThat(ErrorValueFormatter.format(Json.parse(number))).isEqualTo(text);
        assertThat(ErrorValueFormatter.json(Json.parse(number))).isEqualTo(json);
    }
}
