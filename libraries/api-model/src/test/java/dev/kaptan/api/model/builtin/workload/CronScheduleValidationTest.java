package dev.kaptan.api.model.builtin.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class CronScheduleValidationTest {

    @Test
    void parsesDurationsWithAnyNumberOfParts() {
        assertThat(CronScheduleValidation.validate("@every " + "1s".repeat(100_000))).isEmpty();
    }

    @Test
    void reportsTheSameErrorsAsUpstreamsParser() throws IOException {
        for (String row : Files.readAllLines(Path.of("src/test/resources/truth/cron-syntax.tsv"))) {
            if (!row.startsWith("#")) {
                String[] cells = row.split("\t", -1);
                assertThat(CronScheduleValidation.validate(cells[0]))
                        .as(cells[0])
                        .isEqualTo(cells[1]);
            }
        }
    }
}
