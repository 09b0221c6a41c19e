package dev.kaptan.junit.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Exploration;
import dev.kaptan.junit.example.Greeting;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tests what JUnit adds to the engine. What the engine concludes is tested with seeded histories.
 */
class ExplorationTest {
    private static final Duration SHORT = Duration.ofMillis(500);
    private static final String FAULTS = "survives-faults:test:";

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
        assertThat(
                        Explorations.results(
                                        new Example().survivesFaults(FAULTS + "restart-after:typo"))
                                .get("survives-faults"))
                .contains("there is no check", FAULTS + "lost-response:create:configmaps:ada:1");
    }

    @Test
    void aFailureNamesTheFaultTheDifferenceAndTheLineThatReplaysIt() {
        var id = FAULTS + "restart-after:patch:greetings/status:ada:1";
        var results = Explorations.results(new Example().survivesFaults(id));
        assertThat(results).containsOnlyKeys("without faults", id, "deterministic:all-runs");
        assertThat(results.get(id))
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

    @Test
    void theBudgetBoundsTheRuns() {
        var results = explore(SeededBug.STATUS_BEFORE_THE_WORK.exploration(true).budget(2));
        assertThat(results.keySet())
                .containsExactly(
                        "without faults",
                        FAULTS + "restart-after:create:configmaps:ada:1",
                        FAULTS + "lost-response:create:configmaps:ada:1",
                        "6 more checks of survives-faults exceed the budget",
                        "deterministic:all-runs");
        assertThat(results.values()).filteredOn(Explorations.PASSED::equals).hasSize(4);
    }

    /** Its ConfigMap has no owner. Its role lacks a verb that only a later check needs. */
    @Test
    void samplesGetThePropertiesOfTheCommand(@TempDir Path work) throws IOException {
        var sample =
                Files.writeString(
                        work.resolve("ada.yaml"),
                        "{apiVersion: example.com/v1, kind: Greeting, metadata: {name: ada}, spec:"
                                + " {name: ada}}");
        var role =
                Files.writeString(
                        work.resolve("role.yaml"),
                        """
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: ClusterRole
                        metadata: {name: greeter}
                        rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list, watch, create]}]
                        """);
        var baseline =
                Files.writeString(
                        work.resolve("baseline"), "cleans-up: ConfigMap default/ada: unexpected");
        var exploration =
                Explorations.of(
                                new SmallOperator.Reconciler() {
                                    @Override
                                    public void reconcile(
                                            SmallOperator operator, Greeting greeting) {
                                        operator.ensure("ada");
                                    }

                                    @Override
                                    public void deleted(SmallOperator operator, Greeting greeting) {
                                        operator.delete("other");
                                    }
                                })
                        .samples(sample.toString())
                        .rbac(role.toString())
                        .baseline(baseline)
                        .only("cleans-up", "permissions")
                        .timeout(SHORT);

        var results = Explorations.results(exploration.checks());

        assertThat(results.get("without faults")).isEqualTo(Explorations.PASSED);
        assertThat(results.get("cleans-up:resource"))
                .contains("the baseline accepts: Objects remain");
        assertThat(results.get("permissions:delete:configmaps"))
                .contains("AssertionError: The operator's roles do not allow delete configmaps");
    }

    private static Exploration writingOnce(Supplier<String> status) {
        return Explorations.of((operator, greeting) -> {
            if (!operator.hasStatus(greeting)) {
                operator.setStatus(greeting, status.get());
            }
        });
    }

    @Test
    @Tag("nightly")
    void anOutcomeThatVariesIsReportedUnlessTheFieldIsIgnored() {
        var runs = new AtomicInteger();
        var exploration =
                writingOnce(() -> runs.get() % 2 == 0 ? "lost" : "done")
                        .beforeEachRun(cluster -> runs.incrementAndGet())
                        .timeout(SHORT)
                        .budget(1);

        assertThat(explore(exploration).values())
                .anyMatch(each -> each.contains("status.text: expected"));
        assertThat(explore(exploration.ignoring("Greeting", "status")))
                .containsEntry("deterministic:all-runs", Explorations.PASSED);
    }

    @Test
    @Tag("nightly")
    void anOperatorThatNeverSettlesIsShownWithItsWrites() {
        var counter = new AtomicInteger();
        var exploration =
                Explorations.of((operator, greeting) ->
                        operator.setStatus(greeting, "attempt " + counter.incrementAndGet()));

        assertThat(
                        String.join(
                                "\n",
                                explore(
                                                exploration
                                                        .quietPeriod(Duration.ofMillis(400))
                                                        .timeout(SHORT))
                                        .values()))
                .contains("The operator does not settle within")
                .containsPattern(
                        "\\d+ times operator: patch status Greeting default/ada \\[status.text]");
    }

    @Test
    @Tag("nightly")
    void aWriteThatTheFirstRunMissedGetsItsFaults() {
        var runs = new AtomicInteger();
        var exploration =
                Explorations.of(
                                (operator, greeting) -> {
                                    operator.setStatus(greeting, "done");
                                    if (runs.get() <= 2) { // the first only starts the operator
                                        Thread.sleep(Duration.ofMinutes(1));
                                    }
                                    operator.ensure("ada");
                                })
                        .beforeEachRun(cluster -> runs.incrementAndGet())
                        .timeout(SHORT);

        assertThat(explore(exploration))
                .containsEntry(
                        FAULTS + "restart-before:create:configmaps:ada:1", Explorations.PASSED);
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
                .containsEntry(
                        FAULTS + "restart-after:patch:greetings/status:ada:1", Explorations.PASSED);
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
                .hasSize(5)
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
                .contains("The operator changed nothing");
    }
}
