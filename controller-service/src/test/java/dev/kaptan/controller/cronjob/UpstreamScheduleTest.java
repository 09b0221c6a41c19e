package dev.kaptan.controller.cronjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.controller.pods.UpstreamTestData;
import dev.kaptan.helpers.cron.CronSchedule;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Tests that the next runs match those of upstream's parser (robfig/cron). */
class UpstreamScheduleTest {

    @TestFactory
    Stream<DynamicTest> nextRuns() {
        return UpstreamTestData.cells("cron.tsv")
                .map(cells ->
                        DynamicTest.dynamicTest(cells[0] + " in " + cells[1], () -> check(cells)));
    }

    private static void check(String[] cells) {
        var expression = cells[0].replace("\\t", "\t");
        var zone = ZoneId.of(cells[1]);
        if (cells[3].startsWith("error")) {
            assertThatThrownBy(() -> CronSchedule.parse(expression, zone))
                    .isInstanceOf(IllegalArgumentException.class);
            return;
        }
        var from = LocalDateTime.parse(cells[2]).atZone(zone).toInstant();
        var schedule = CronSchedule.parse(expression, zone);
        var runs = new ArrayList<Instant>();
        for (var run = schedule.next(from); run != null && runs.size() < 5; ) {
            runs.add(run);
            assertThat(schedule.last(from, run.plusSeconds(1)))
                    .as("the run before " + run.plusSeconds(1))
                    .isEqualTo(lastUntil(schedule, run));
            run = schedule.next(run);
        }
        assertThat(runs).isEqualTo(expected(cells[3]));
    }

    /** Modulo 2^64 it would be a time in the past, and the CronJob would be requeued endlessly. */
    @Test
    void rejectsAnIntervalThatIsTooLongForGo() {
        assertThatThrownBy(() -> CronSchedule.parse("@every 3000000h", ZoneOffset.UTC))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** If runs are one second apart, the next one also counts. */
    private static Instant lastUntil(CronSchedule schedule, Instant run) {
        var next = schedule.next(run);
        return next != null && !next.isAfter(run.plusSeconds(1)) ? next : run;
    }

    private static List<Instant> expected(String cell) {
        return cell.equals("never")
                ? List.of()
                : Arrays.stream(cell.split(" "))
                        .map(time -> OffsetDateTime.parse(time).toInstant())
                        .toList();
    }
}
