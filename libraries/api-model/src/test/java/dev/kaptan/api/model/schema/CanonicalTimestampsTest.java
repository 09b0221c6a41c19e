package dev.kaptan.api.model.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.SplittableRandom;

class CanonicalTimestampsTest {

    @Test
    void matchesWhatTheParserAcceptsAndWritesUnchanged() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder("2024-02-28T20:50:50Z");
            for (int changes = 0; changes < 2; changes++) {
                text.setCharAt(
                        random.nextInt(1, text.length()),
                        "0123469-:TZ+".charAt(random.nextInt(12)));
            }

            assertThat(CanonicalTimestamps.matches(text.toString()))
                    .as("%s", text)
                    .isEqualTo(isCanonical(text.toString()));
        }
    }

    private static boolean isCanonical(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant().toString().equals(text);
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
