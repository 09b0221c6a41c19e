package dev.kaptan.controller.cronjob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.cron.CronSchedule;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;

class CronJobPlannerTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    /** The API accepts any number of seconds. */
    @Test
    void aDeadlineMayBeAsLongAsTheApiAllows() {
        var cronJob =
                new CronJobBuilder()
                        .withNewMetadata()
                        .withName("c")
                        .withCreationTimestamp(CREATED.toString())
                        .endMetadata()
                        .withNewSpec()
                        .withSchedule("* * * * *")
                        .withTimeZone("UTC")
                        .withStartingDeadlineSeconds(Long.MAX_VALUE)
                        .endSpec()
                        .build();
        var plan = CronJobPlanner.plan(cronJob, List.of(), CREATED.plusSeconds(90));
        assertThat(plan.run()).isEqualTo(CREATED.plusSeconds(60));
    }

    /** Users can also write the status; upstream drops such a reference as a missing Job. */
    @Test
    void aReferenceWithoutAUidIsDropped() {
        var cronJob = cronJob("* * * * *", "Allow", CREATED);
        var jobs = new ArrayList<Job>();
        execute(CronJobPlanner.plan(cronJob, jobs, CREATED.plusSeconds(60)), cronJob, jobs);
        var known = List.copyOf(cronJob.getStatus().getActive());
        cronJob.getStatus().getActive().add(new ObjectReferenceBuilder().withName("x").build());
        jobs.replaceAll(CronJobPlannerTest::ended);
        var plan = CronJobPlanner.plan(cronJob, jobs, CREATED.plusSeconds(61));
        assertThat(known).hasSize(1);
        assertThat(plan.status().getActive()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"@every -1h, 1", "@every -0.5s, 1", "@every 90s, 90"})
    void anIntervalIsAtLeastOneSecond(String schedule, long seconds) {
        assertThat(CronSchedule.parse(schedule, ZoneId.of("UTC")).next(CREATED))
                .isEqualTo(CREATED.plusSeconds(seconds));
    }

    @Test
    void warnsAboutAScheduleThatIsNeverDue() {
        var plan =
                CronJobPlanner.plan(cronJob("59 23 31 2 *", "Allow", CREATED), List.of(), CREATED);
        assertThat(plan.events())
                .extracting(CronJobPlan.PlannedEvent::reason)
                .containsExactly("InvalidSchedule");
        assertThat(plan.requeueAfter()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"2026-03-29,23,0", "2026-10-25,25,2", "2026-10-26,24,1"})
    void countsRunsCorrectlyOnDaylightSavingDays(LocalDate day, int hourly, int nightly) {
        assertThat(runs("0 * * * *", day)).isEqualTo(hourly);
        assertThat(runs("30 2 * * *", day)).isEqualTo(nightly);
    }

    /** No run starts twice, for any sequence of clock changes and Job outcomes. */
    @Seeded
    @Test
    void noRunStartsTwiceAndThePlanConverges() {
        var schedules = List.of("* * * * *", "*/7 * * * *", "30 2 * * *", "@every 90m");
        var policies = List.of("Allow", "Forbid", "Replace");
        for (int seed = 0; seed < Seeds.count(400); seed++) {
            var random = new SplittableRandom(seed);
            var cronJob = cronJob(any(schedules, random), any(policies, random), CREATED);
            var jobs = new ArrayList<Job>();
            var runs = new HashSet<Instant>();
            var now = CREATED;
            for (int step = 0; step < 20; step++) {
                now = now.plusSeconds(random.nextInt(-3600, 7200));
                jobs.replaceAll(job -> random.nextBoolean() ? ended(job) : job);
                jobs.removeIf(job -> random.nextInt(10) == 0);
                var plan = CronJobPlanner.plan(cronJob, jobs, now);
                execute(plan, cronJob, jobs);
                if (plan.run() != null) {
                    assertThat(runs.add(plan.run())).as("seed %d", seed).isTrue();
                }
                var rest = CronJobPlanner.plan(cronJob, jobs, now);
                assertThat(rest.run()).as("seed %d", seed).isNull();
                assertThat(rest.delete()).as("seed %d", seed).isEmpty();
                assertThat(rest.status()).as("seed %d", seed).isEqualTo(cronJob.getStatus());
            }
        }
    }

    private static int runs(String schedule, LocalDate day) {
        var zone = ZoneId.of("Europe/Berlin");
        var begin = day.atStartOfDay(zone).toInstant();
        var end = day.plusDays(1).atStartOfDay(zone).toInstant();
        var cronJob = cronJob(schedule, "Allow", begin.minusSeconds(1));
        var jobs = new ArrayList<Job>();
        for (var now = begin; now.isBefore(end); now = now.plusSeconds(60)) {
            execute(CronJobPlanner.plan(cronJob, jobs, now), cronJob, jobs);
        }
        return jobs.size();
    }

    private static String any(List<String> texts, SplittableRandom random) {
        return texts.get(random.nextInt(texts.size()));
    }

    private static CronJob cronJob(String schedule, String policy, Instant created) {
        return new CronJobBuilder()
                .withNewMetadata()
                .withName("c")
                .withCreationTimestamp(created.toString())
                .endMetadata()
                .withNewSpec()
                .withSchedule(schedule)
                .withTimeZone("Europe/Berlin")
                .withConcurrencyPolicy(policy)
                .withSuccessfulJobsHistoryLimit(1)
                .endSpec()
                .build();
    }

    private static Job ended(Job job) {
        return new JobBuilder(job)
                .editStatus()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    private static void execute(CronJobPlan plan, CronJob cronJob, List<Job> jobs) {
        jobs.removeAll(plan.delete());
        var status = plan.status();
        if (plan.run() != null) {
            var name = ScheduledJobFactory.name(cronJob, plan.run());
            jobs.add(
                    new JobBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .withUid(name)
                            .endMetadata()
                            .withNewStatus()
                            .endStatus()
                            .build());
            status.setLastScheduleTime(plan.run().toString());
            status.getActive()
                    .add(new ObjectReferenceBuilder().withName(name).withUid(name).build());
        }
        cronJob.setStatus(status);
    }
}
