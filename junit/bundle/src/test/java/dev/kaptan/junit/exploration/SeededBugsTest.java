package dev.kaptan.junit.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Exploration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

@Tag("nightly")
class SeededBugsTest {

    @ParameterizedTest
    @EnumSource
    void theExplorationFindsTheBug(SeededBug bug) {
        var results =
                Explorations.results(
                        bug.exploration(false).timeout(Duration.ofSeconds(2)).tests(bug::test));
        assertThat(results)
                .containsEntry("without faults", Explorations.PASSED)
                .containsKey(bug.run);
        assertThat(results.get(bug.run)).contains("ends wrongly with", bug.difference);
    }

    @ParameterizedTest
    @EnumSource
    void theCorrectedOperatorPassesEveryRun(SeededBug bug) {
        var results = Explorations.results(bug.exploration(true).tests(bug::test));
        // A write that depends on timing may not occur in its run, which is then aborted.
        results.values()
                .removeIf(result -> result.startsWith(TestAbortedException.class.getName()));
        assertThat(results)
                .hasSizeGreaterThan(7)
                .allSatisfy(
                        (run, result) -> assertThat(result).as(run).isEqualTo(Explorations.PASSED));
    }

    /** The bugs of ExploreIT, in the same program. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    generated-name-leak      | samples         | survives-faults:create:lost-response:create:configmaps:ada-note-:1
                    finalizer-before-cleanup | samples         | survives-faults:delete:restart-after:update:greetings:ada:1
                    status-before-the-work   | samples         | survives-faults:create:restart-after:patch:greetings/status:ada:1
                    stale-cache              | samples         | survives-faults:create:stale-cache:create:configmaps:ada:1
                    cleanup-on-event         | samples         | survives-faults:delete:restart-before:delete:configmaps:default-ada:1
                    ignored-conflict         | samples         | survives-faults:create:conflict:update:greetings:ada:2
                    already-exists-is-fatal  | samples         | survives-faults:create:lost-response:create:configmaps:ada-lock:1
                    two-writes-one-check     | samples         | survives-faults:create:restart-before:create:secrets:ada:1
                    new-password-after-error | samples         | survives-faults:create:lost-response:create:secrets:ada:1
                    trusts-an-old-cache      | samples         | survives-faults:restart-after-recreate:older-state
                    needs-to-see-termination | server/two.yaml | survives-faults:then-1:missed-events:update:statefulsets:ada:1
                    misses-an-edit           | samples         | sees-every-edit:create:edit-during:create:secrets:ada:1
                    keeps-the-farewell       | samples         | level-triggered:revert:Greeting/ada:spec.farewell
                    unwatched-children       | samples         | heals:delete:Secret/default/ada
                    write-loop               | samples         | idle:repeats
                    new-password-on-restart  | samples         | idle:restart
                    no-owner                 | samples         | cleans-up:resource
                    lists-services           | samples         | permissions
                    every-fourth-life        | samples         | deterministic:create
                    ignores-tolerations      | server/one.yaml | uses-fields:Greeting/ada:spec.server.tolerations
                    waits-for-ready-pods     | server/one.yaml | recovers:Greeting/ada:spec.server.image
                    """)
    void junitFindsWhatTheCommandFinds(
            String bug, String samples, String check, @TempDir Path work) {
        var project = Path.of("../../testing/operators/greeting").toAbsolutePath();
        var config = project + "/config/";
        var exploration =
                Exploration.of(
                                connection -> {
                                    var command =
                                            new ProcessBuilder(
                                                            project + "/greeting_operator.py", bug)
                                                    .redirectErrorStream(true)
                                                    .redirectOutput(
                                                            ProcessBuilder.Redirect.DISCARD);
                                    command.environment()
                                            .put(
                                                    "KUBECONFIG",
                                                    Files.writeString(
                                                                    work.resolve("kubeconfig"),
                                                                    connection.kubeconfig())
                                                            .toString());
                                    command.environment()
                                            .put(
                                                    "GREETING_LIVES",
                                                    work.resolve("lives").toString());
                                    var process = command.start();
                                    Thread.sleep(
                                            Duration.ofMillis(
                                                    500)); // it has no signal of having started
                                    return () -> process.destroyForcibly().waitFor();
                                })
                        .manifests(config + "crd")
                        .samples(config + samples)
                        .rbac(config + "rbac")
                        .timeout(Duration.ofSeconds(2))
                        .requeueDelay(Duration.ZERO)
                        .quietPeriod(Duration.ofMillis(bug.equals("stale-cache") ? 700 : 150))
                        .replay(check);

        var results =
                Explorations.results(
                        (check.contains("then-1")
                                        ? exploration.then(config + "server/one.yaml")
                                        : exploration)
                                .checks());

        assertThat(results.entrySet())
                .as("%s", results)
                .anyMatch(each ->
                        each.getKey().startsWith(check)
                                && each.getValue().startsWith(AssertionError.class.getName()));
    }
}
