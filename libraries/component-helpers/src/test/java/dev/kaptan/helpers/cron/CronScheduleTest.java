package dev.kaptan.helpers.cron;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;

class CronScheduleTest {

    @Test
    void parsesDurationsWithAnyNumberOfParts() {
        assertThat(error("@every " + "1s".repeat(100_000))).isEmpty();
    }

    @Test
    void reportsTheSameErrorsAsUpstreamsParser() throws IOException {
        for (String row : Files.readAllLines(Path.of("src/test/resources/truth/cron-syntax.tsv"))) {
            if (!row.startsWith("#")) {
                String[] cells = row.split("\t", -1);
                assertThat(error(cells[0])).as(cells[0]).isEqualTo(cells[1]);
            }
        }
    }

    @Test
    void aStepBeyondTheFieldAddsNothing() {
        assertThat(CronField.parse("5/2147483647", 1, 31, List.of()).bits()).isEqualTo(1L << 5);
    }

    private static String error(String schedule) {
        try {
            CronSchedule.parse(schedule, ZoneOffset.UTC);
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }
}
