package dev.kaptan.junit.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Exploration;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

class ExplorationTest {

    private static final Duration SHORT = Duration.ofSeconds(1);

    private static Map<String, String> explore(Exploration exploration) {
        return Explorations.results(exploration.tests(Explorations::greet));
    }

    /** A user's test class. Its name excludes it from the build's test discovery. */
    static class Example {

        @TestFactory
        Stream<DynamicTest> survivesFaults(String id) {
            return SeededBug.STATUS_BEFORE_THE_WORK
                    .exploration(false)
                    .timeout(SHORT)
                    .replay(id)
                    .tests(Explorations::greet);
        }
    }

    @Test
    void theReplayOfAWriteThatDoesNotOccurFails() {
        var id = "restart-after:patch:greetings/status:typo:1";
        assertThat(Explorations.results(new Example().survivesFaults(id)).get(id))
                .startsWith("java.lang.AssertionError: the write did not occur")
                .contains("lost-response:create:configmaps:ada:1");
    }

    @Test
    void aFailureNamesTheFaultTheDifferenceAndTheLineThatReplaysIt() {
        var id = "restart-after:patch:greetings/status:ada:1";
        var results = Explorations.results(new Example().survivesFaults(id));
        assertThat(results)
                .containsOnlyKeys("without faults", "restart after patch greetings/status ada");
        assertThat(results.get("restart after patch greetings/status ada"))
                .containsSubsequence(
                        "ConfigMap default/ada: expected 1, found 0",
                        "To replay: mvn test -Dtest='ExplorationTest$Example#survivesFaults'"
                                + " -Dkaptan.replay="
                                + id,
                        "test: create Greeting default/ada",
                        "operator: patch status Greeting default/ada",
                        "operator: FAULT: restart after patch greetings/status ada",
                        "operator: has started");
    }

    /** A cold JVM or a busy host can pause an operator for longer than a run waits. */
    @Test
    void aWriteThatTheFirstRunMissedGetsItsFaults() {
        var runs = new AtomicInteger();
        var exploration =
                Explorations.of(
                                (operator, greeting) -> {
                                    operator.setStatus(greeting, "done");
                                    if (runs.get() == 1) {
                                        Thread.sleep(Duration.ofMinutes(1));
                                    }
                                    operator.ensure("ada");
                                })
                        .beforeEachRun(cluster -> runs.incrementAndGet())
                        .timeout(SHORT)
                        .budget(2);

        assertThat(explore(exploration))
                .containsEntry("restart before create configmaps ada", Explorations.PASSED);
    }

    @Test
    void theBudgetBoundsTheRuns() {
        var results = explore(SeededBug.STATUS_BEFORE_THE_WORK.exploration(true).budget(2));
        assertThat(results.keySet())
                .containsExactly(
                        "without faults",
                        "restart before create configmaps ada",
                        "restart before patch greetings/status ada",
                        "6 more faults exceed the budget of 2 runs");
        assertThat(results.values()).filteredOn(Explorations.PASSED::equals).hasSize(3);
    }

    @Test
    void anOperatorThatNeverSettlesIsShownWithItsWrites() {
        var counter = new AtomicInteger();
        var exploration =
                Explorations.of((operator, greeting) ->
                        operator.setStatus(greeting, "attempt " + counter.incrementAndGet()));
        assertThat(explore(exploration.quietPeriod(Duration.ofMillis(400)).timeout(SHORT)))
                .hasSize(1)
                .extractingByKey("without faults")
                .asString()
                .contains("The operator does not settle within 1000 ms")
                .containsPattern(
                        "\\d+ times operator: patch status Greeting default/ada \\[status.text]");
    }

    private static Exploration writingOnce(Supplier<String> status) {
        return Explorations.of((operator, greeting) -> {
            if (!operator.hasStatus(greeting)) {
                operator.setStatus(greeting, status.get());
            }
        });
    }

    @Test
    void aValueThatIsNewInEveryRunIsNotCompared() {
        var counter = new AtomicInteger();
        var exploration =
                writingOnce(() -> "run " + counter.incrementAndGet()).timeout(SHORT).budget(1);

        assertThat(explore(exploration))
                .containsEntry("without faults", Explorations.PASSED)
                .containsEntry("restart before patch greetings/status ada", Explorations.PASSED);
    }

    /** Returns an operator whose outcome is wrong in the runs from the given one on, in turn. */
    private static Exploration failingFrom(int run) {
        var runs = new AtomicInteger();
        return writingOnce(() -> runs.get() >= run && (runs.get() - run) % 2 == 0 ? "lost" : "done")
                .beforeEachRun(cluster -> runs.incrementAndGet())
                .timeout(SHORT)
                .budget(1);
    }

    @Test
    void anOutcomeThatVariesIsReportedUnlessTheFieldIsIgnored() {
        assertThat(explore(failingFrom(2)))
                .hasSize(1)
                .extractingByKey("without faults")
                .asString()
                .contains("The outcome is not deterministic", "status.text: expected");
        assertThat(explore(failingFrom(2).ignoring("Greeting", "status")))
                .containsEntry("without faults", Explorations.PASSED);
    }

    @Test
    void aBugThatNeedsNoFaultIsNotBlamedOnOne() {
        assertThat(explore(failingFrom(3)))
                .containsEntry("without faults", Explorations.PASSED)
                .extractingByKey("restart before patch greetings/status ada")
                .asString()
                .contains("The outcome is not deterministic")
                .doesNotContain("Fault: ");
    }

    @Test
    void generatedValuesAndTheWorkOfControllersAreNotCompared() {
        var exploration =
                writingOnce(() -> UUID.randomUUID() + " at " + Instant.now())
                        .budget(1)
                        .beforeEachRun(cluster -> {
                            cluster.apply("web.yaml", "default");
                            cluster.client(KubernetesClient.class)
                                    .resourceList(
                                            """
                                            apiVersion: v1
                                            kind: Service
                                            metadata: {generateName: web-}
                                            spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
                                            ---
                                            apiVersion: v1
                                            kind: Pod
                                            metadata: {generateName: one-}
                                            spec: {containers: [{name: app, image: app}]}
                                            """)
                                    .create();
                        });
        assertThat(explore(exploration))
                .containsEntry("without faults", Explorations.PASSED)
                .containsEntry("restart before patch greetings/status ada", Explorations.PASSED);
    }

    @Test
    void anOperatorThatWritesWhileItStartsAndBuildsItsOwnClientIsRestarted() {
        var exploration =
                Exploration.of(connection -> {
                    var client = new KubernetesClientBuilder().build();
                    if (client.configMaps().withName("a").get() == null) {
                        client.resource(
                                        new ConfigMapBuilder()
                                                .withNewMetadata()
                                                .withName("a")
                                                .endMetadata()
                                                .build())
                                .create();
                    }
                    return client;
                });
        assertThat(Explorations.results(exploration.tests(cluster -> {})))
                .hasSize(4)
                .allSatisfy(
                        (run, result) -> assertThat(result).as(run).isEqualTo(Explorations.PASSED));
    }

    @Test
    void anOperatorThatWritesNothingIsReported() {
        var results =
                Explorations.results(Exploration.of(connection -> () -> {}).tests(cluster -> {}));
        assertThat(results)
                .hasSize(1)
                .extractingByKey("without faults")
                .asString()
                .contains("The operator wrote nothing");
    }
}
