package dev.kaptan.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicy;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares the results with those recorded from upstream's Job controller. */
@SuppressWarnings("unchecked") // the test data has this structure
class UpstreamJobsTest {

    @Test
    void indexesAreFormattedAndChosenAsUpstreamDoes() {
        assertThat(UpstreamTestData.cells("job-indexes.tsv"))
                .isNotEmpty()
                .allSatisfy(cells -> {
                    int completions = Integer.parseInt(cells[1]);
                    var before = CompletionIndexes.parse(cells[2], completions);
                    var more = numbers(cells[3]);
                    var response =
                            switch (cells[0]) {
                                case "text" -> before.with(more).toString();
                                case "count" -> Integer.toString(before.count());
                                default ->
                                        String.join(
                                                " ",
                                                before
                                                        .with(more)
                                                        .missing(
                                                                Integer.parseInt(cells[4]),
                                                                completions)
                                                        .stream()
                                                        .map(String::valueOf)
                                                        .toList());
                            };
                    assertThat(response).as(String.join(" | ", cells)).isEqualTo(cells[5]);
                });
    }

    private static List<Integer> numbers(String cell) {
        return cell.isEmpty()
                ? List.of()
                : Arrays.stream(cell.split(" ")).map(Integer::valueOf).toList();
    }

    @TestFactory
    Stream<DynamicTest> failurePoliciesMatchUpstream() {
        return UpstreamTestData.cases("job-failure-policy.json")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.get("title").toString(), () -> failurePolicy(row)));
    }

    private static void failurePolicy(Map<String, Object> row) {
        var rules = UpstreamTestData.as(Map.of("rules", row.get("rules")), PodFailurePolicy.class);
        var pod =
                new PodBuilder(PodFixtures.pending("p"))
                        .editMetadata()
                        .withNamespace("n")
                        .endMetadata()
                        .withStatus(UpstreamTestData.as(row.get("podStatus"), PodStatus.class))
                        .build();
        var decision = new PodFailurePolicyMatcher(rules.getRules()).decide(pod);
        assertThat(decision.counts()).isEqualTo(row.get("countsTowardsLimit"));
        assertThat(decision.message()).isEqualTo(row.get("jobMessage"));
        var action = Objects.requireNonNullElse(row.get("action"), "Count").toString();
        assertThat(decision.action().name().replace("_", ""))
                .isEqualTo(action.toUpperCase(Locale.ROOT));
    }

    @TestFactory
    Stream<DynamicTest> jobRunsMatchUpstream() {
        return UpstreamTestData.cases("job-runs.json")
                .map(row -> DynamicTest.dynamicTest(row.get("title").toString(), () -> run(row)));
    }

    private static void run(Map<String, Object> row) throws InterruptedException {
        var cluster = new FakeJobCluster(job((Map<String, Object>) row.get("spec")));
        var start = cluster.now;
        for (var step : (List<Map<String, Object>>) row.get("steps")) {
            var at = "at " + step.get("atSeconds") + " s";
            cluster.now = start.plusSeconds(((Number) step.get("atSeconds")).longValue());
            cluster.terminateDeleted();
            texts(step, "events").forEach(event -> applyEvent(cluster, event));
            if (step.get("specChange") instanceof Map<?, ?> change) {
                cluster.edit(job -> job.withSpec(changed(job.buildSpec(), change)));
            }
            if (cluster.finished()) {
                continue;
            }
            var syncAgain = cluster.settle();
            assertThat(cluster.created).as(at).containsExactlyElementsOf(texts(step, "created"));
            assertThat(cluster.deleted)
                    .as(at)
                    .containsExactlyInAnyOrderElementsOf(texts(step, "deleted"));
            texts(step, "looksAgainAfter").stream()
                    .map(text -> Duration.parse("PT" + text))
                    .min(Duration::compareTo)
                    .ifPresent(wait -> assertThat(syncAgain).as(at).isEqualTo(wait));
            compare(at, cluster.job().getStatus(), (Map<String, Object>) step.get("status"));
        }
    }

    private static Job job(Map<String, Object> given) {
        var spec = new HashMap<>(given);
        spec.putIfAbsent("parallelism", 1);
        if (!given.containsKey("parallelism")) {
            spec.putIfAbsent("completions", 1);
        }
        spec.putIfAbsent(
                "backoffLimit", given.containsKey("backoffLimitPerIndex") ? Integer.MAX_VALUE : 6);
        var template = (Map<String, Object>) given.get("template");
        spec.put(
                "template",
                Map.of(
                        "metadata",
                        Map.of("labels", Map.of("app", "web")),
                        "spec",
                        template == null
                                ? Map.of("restartPolicy", "Never")
                                : template.get("spec")));
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace("n")
                .withName("j")
                .withUid("job")
                .endMetadata()
                .withSpec(UpstreamTestData.as(spec, JobSpec.class))
                .build();
    }

    private static JobSpec changed(JobSpec spec, Map<?, ?> change) {
        var all = new HashMap<Object, Object>(UpstreamTestData.as(spec, Map.class));
        all.putAll(change);
        return UpstreamTestData.as(all, JobSpec.class);
    }

    private static void applyEvent(FakeJobCluster cluster, String event) {
        var words = event.split(" ");
        var pods = words[0].equals("all") ? cluster.running() : List.of(words[0]);
        for (var pod : pods) {
            switch (event.substring(event.indexOf(' ') + 1)) {
                case "runs" -> cluster.run(pod);
                case "succeeds" -> cluster.exit(pod, 0);
                case "is deleted" -> cluster.delete(pod);
                case "is evicted" -> cluster.evict(pod);
                default -> {
                    int number = Integer.parseInt(words[2]);
                    if (words[1].equals("exits")) {
                        cluster.exit(pod, number);
                    } else {
                        cluster.restart(pod, number);
                    }
                }
            }
        }
    }

    /**
     * Since 1.31, an interim condition with the reason is set first, and the terminal one after the
     * last Pod has terminated.
     */
    private static void compare(String at, JobStatus status, Map<String, Object> expected) {
        var desired = UpstreamTestData.as(expected, JobStatus.class);
        assertThat(status.getActive()).as(at).isEqualTo(desired.getActive());
        assertThat(status.getSucceeded()).as(at).isEqualTo(desired.getSucceeded());
        assertThat(status.getFailed()).as(at).isEqualTo(desired.getFailed());
        assertThat(JobSnapshot.orDefault(status.getReady(), 0))
                .as(at)
                .isEqualTo(JobSnapshot.orDefault(desired.getReady(), 0));
        assertThat(status.getCompletedIndexes()).as(at).isEqualTo(desired.getCompletedIndexes());
        assertThat(status.getFailedIndexes()).as(at).isEqualTo(desired.getFailedIndexes());
        assertThat(status.getUncountedTerminatedPods().getFailed()).as(at).isEmpty();
        assertThat(reasons(status)).as(at).isEqualTo(reasons(desired));
    }

    private static List<String> reasons(JobStatus status) {
        return status.getConditions().stream().map(UpstreamJobsTest::reason).distinct().toList();
    }

    private static String reason(JobCondition condition) {
        return switch (condition.getType()) {
            case "Complete", "SuccessCriteriaMet" -> "complete";
            case "Suspended" -> condition.getStatus() + " " + condition.getMessage();
            default -> condition.getReason() + ": " + condition.getMessage();
        };
    }

    private static List<String> texts(Map<String, Object> step, String key) {
        return (List<String>) step.getOrDefault(key, List.of());
    }
}
