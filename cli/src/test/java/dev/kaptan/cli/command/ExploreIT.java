package dev.kaptan.cli.command;

import static dev.kaptan.cli.command.CommandUnderTest.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.UpstreamProcess;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

/**
 * Explores operators that are separate processes: one with seeded bugs, and broken ones. A run
 * waits for half of its time, so the long tests are concurrent; on the class, the annotation would
 * also run them beside other classes.
 */
class ExploreIT {

    private static final Path PROJECT =
            Path.of("../testing/operators/greeting").toAbsolutePath().normalize();
    private static final String OPERATOR = PROJECT.resolve("greeting_operator.py").toString();

    @TempDir private Path work;

    private List<String> arguments(String options, String... operator) {
        var words =
                new ArrayList<>(
                        List.of(
                                "explore",
                                "--crds=" + PROJECT + "/config/crd",
                                "--rbac=" + PROJECT + "/config/rbac",
                                "--report-dir=" + work,
                                "--timeout=2s",
                                "--requeue-delay=0s",
                                "--quiet-period=100ms"));
        var all = options.contains("--apply") ? options : options + " --apply=CONFIG/samples";
        all += all.contains("--jobs") ? "" : " --jobs=2"; // the tests are concurrent too
        words.addAll(List.of(all.replace("CONFIG", PROJECT + "/config").split(" +(?=--)", -1)));
        words.add("--");
        words.addAll(List.of(operator));
        return words;
    }

    private ExternalCommand.Result explore(String options, String... operator) {
        return CommandUnderTest.run(arguments(options, operator));
    }

    private ExternalCommand launcher(String options, String... operator) {
        return CommandUnderTest.launcher(arguments(options, operator));
    }

    @Test
    @Tag("nightly")
    @Execution(ExecutionMode.CONCURRENT)
    void theCorrectOperatorHasEveryPropertyAlthoughItWritesADateAndAPassword() throws Exception {
        var output = launcher("--timeout=3s --jobs=3", OPERATOR).run(TIMEOUT).orThrow();

        assertThat(output)
                .containsSubsequence(
                        "Greeting explore/ada: text=done",
                        "Idle when done   2 passed",
                        "Cleans up        2 passed",
                        "Level-triggered  5 passed",
                        "Heals            5 passed",
                        "Sees every edit",
                        "Survives faults",
                        "No findings")
                .contains("greetings.example.com: patch", "Secret explore/ada: data.password");
        assertThat(junitXml("testcase")).isGreaterThan(60);
        assertThat(junitXml("failure")).isZero();
    }

    private int junitXml(String element) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(work.resolve("junit.xml").toFile())
                .getElementsByTagName(element)
                .getLength();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    generated-name-leak      | create:lost-response:create:configmaps:explore/ada-note-:1 | ada-note-*: expected 1, found 2
                    finalizer-before-cleanup | delete:restart-after:update:greetings:explore/ada:1        | explore-ada: expected 0, found 1
                    status-before-the-work   | create:restart-after:patch:greetings/status:explore/ada:1  | explore/ada: expected 1, found 0
                    stale-cache              | create:stale-cache:create:configmaps:explore/ada:1         | expected "done", found "lost"
                    cleanup-on-event         | delete:restart-before:delete:configmaps:explore-ada:1      | explore-ada: expected 0, found 1
                    ignored-conflict         | create:conflict:update:greetings:explore/ada:2             | expected "yes", found nothing
                    already-exists-is-fatal  | create:lost-response:create:configmaps:explore/ada-lock:1  | found "name in use"
                    two-writes-one-check     | create:restart-before:create:secrets:explore/ada:1         | Secret explore/ada: expected 1, found 0
                    new-password-after-error | create:lost-response:create:secrets:explore/ada:1          | Secret explore/ada: was deleted and created again
                    """)
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("nightly")
    void aBugThatNeedsAFaultIsBlamedOnIt(String bug, String check, String difference) {
        var quiet = bug.equals("stale-cache") ? " --quiet-period=700ms" : "";

        var result = explore("--edits=0 --replay=survives-faults:" + check + quiet, OPERATOR, bug);

        assertThat(result.all())
                .containsSubsequence(
                        "1. Survives faults: ",
                        difference,
                        "--replay survives-faults:" + check,
                        "1 finding in");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    misses-an-edit          | --only=sees-every-edit --edits=1 --budget=3 | Sees every edit     | + 2: Hello Ada!
                    keeps-the-farewell      | --only=level-triggered                      | Level-triggered     | ada-farewell: expected 0, found 1
                    unwatched-children      | --only=heals --budget=2                     | Heals               | A restart repairs it
                    write-loop              | --only=idle                                 | Idle when done      | patch greetings/status ada changed nothing
                    new-password-on-restart | --only=idle                                 | Idle when done      | create Secret explore/ada
                    no-owner                | --only=cleans-up                            | Cleans up           | Secret explore/ada: expected 0, found 1
                    lists-services          | --only=permissions                          | Has its permissions | cannot list resource "services"
                    trusts-an-old-cache     | --edits=0 --replay=survives-faults:restart-after-recreate:older-state | Survives faults | was deleted and created again
                    ignores-tolerations     | --apply=CONFIG/server/one.yaml --only=uses-fields | Uses its fields | spec.server.tolerations of Greeting ada has no effect
                    waits-for-ready-pods    | --apply=CONFIG/server/one.yaml --only=recovers    | Recovers        | StatefulSet explore/ada: spec.template.spec
                    needs-to-see-termination | --apply=CONFIG/server/two.yaml --then=CONFIG/server/one.yaml --replay=survives-faults:then-1:missed-events:update:statefulsets:explore/ada:1 | Survives faults | PersistentVolumeClaim explore/data-ada-1: expected 0, found 1
                    """)
    @Execution(ExecutionMode.CONCURRENT)
    void eachPropertyFindsItsBugOnce(String bug, String options, String property, String evidence) {
        assertThat(explore(options, OPERATOR, bug).all())
                .containsSubsequence("1. " + property + ": ", evidence, "1 finding in")
                .doesNotContain("How are you?");
    }

    @Test
    @Tag("nightly")
    @Execution(ExecutionMode.CONCURRENT)
    void theCorrectOperatorPassesWithAServerThatIsScaledDown() {
        assertThat(
                        explore(
                                        "--apply=CONFIG/server/two.yaml"
                                            + " --then=CONFIG/server/one.yaml --edits=2 --budget=12"
                                            + " --timeout=4s",
                                        OPERATOR)
                                .orThrow())
                .containsPattern("Uses its fields +4 passed")
                .containsPattern("Recovers +2 ")
                .contains("No findings");
    }

    /**
     * The script runs the operator only if it finds all that a Pod has. It then holds a fixed port,
     * as a probe does.
     */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("nightly")
    void theOperatorGetsTheSurroundingsOfItsDeployment() throws IOException {
        var deployment =
                Files.writeString(
                        work.resolve("manager.yaml"),
                        """
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: greeter, namespace: greeter-system}
                        spec:
                          selector: {matchLabels: {app: greeter}}
                          template:
                            metadata: {labels: {app: greeter}}
                            spec:
                              serviceAccountName: greeter
                              volumes: [{name: settings, configMap: {name: settings}}]
                              containers:
                                - name: manager
                                  image: greeter
                                  args: [/etc/greeter/bug, $(POD_NAME)]
                                  env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                                  volumeMounts: [{name: settings, mountPath: /etc/greeter}, {name: settings, mountPath: /greeter-bug, subPath: bug}]
                        ---
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {bug: no-owner}}
                        """);
        var script =
                """
                set -e
                test "$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace)" = greeter-system
                cmp /etc/greeter/bug /greeter-bug
                test "$(KUBECONFIG=/dev/null kubectl get pod "$2" -o 'jsonpath={.metadata.ownerReferences[0].kind}')" = ReplicaSet
                exec python3 -c 'import os, socket, sys; probe = socket.create_server(("127.0.0.1", 18081)); probe.set_inheritable(True); os.execv(sys.argv[1], sys.argv[1:])' "$0" "$(cat "$1")"
                """;

        var tools = ExternalCommand.TOOLS;
        var command =
                launcher(
                        "--replay=cleans-up:resource --deployment=" + deployment,
                        "sh",
                        "-c",
                        script,
                        OPERATOR,
                        "{args}");

        assertThat(
                        command.with(Map.of("PATH", System.getenv("PATH") + ":" + tools))
                                .run(TIMEOUT)
                                .all())
                .containsSubsequence(
                        "Greeting greeter-system/ada: text=done",
                        "with up to 2 runs at once",
                        "1. Cleans up: ",
                        "Secret greeter-system/ada: expected 0, found 1",
                        "1 finding in");
    }

    @Test
    @Tag("nightly")
    void theResultsSoFarSurviveASignal() throws Exception {
        var log = work.resolve("log");
        var process =
                new ProcessBuilder(
                                Stream.concat(
                                                Stream.of(CommandUnderTest.LAUNCHER),
                                                arguments(
                                                        "--jobs=1 --only=cleans-up,survives-faults"
                                                                + " --edits=0",
                                                        OPERATOR,
                                                        "no-owner")
                                                        .stream())
                                        .toList())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {

            Polling.await("the finding", TIMEOUT)
                    .until(() -> Files.readString(log).contains("Found by cleans-up:resource"));
            process.destroy();
            assertThat(process.waitFor(TIMEOUT)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(log)
                .content()
                .containsSubsequence(
                        "checks of survives-faults, because", "1. Cleans up: ", "1 finding in");
        assertThat(junitXml("failure")).isEqualTo(1);
    }

    @Test
    @Tag("nightly")
    @Execution(ExecutionMode.CONCURRENT)
    void aBugThatNeedsNoFaultIsNotBlamedOnOne() {
        var result =
                explore(
                        "--only=survives-faults --edits=0 --budget=3 --jobs=1",
                        "env",
                        "GREETING_LIVES=" + work.resolve("lives"),
                        OPERATOR,
                        "every-fourth-life");

        assertThat(result.all())
                .containsSubsequence(
                        "1. Ends the same without a fault: ",
                        "Secret explore/ada",
                        "--replay deterministic:create",
                        "1 finding in");

        var replayed =
                explore(
                        "--replay=deterministic:create",
                        "env",
                        "GREETING_LIVES=" + work.resolve("later-lives"),
                        OPERATOR,
                        "every-fourth-life");

        assertThat(replayed.all())
                .containsSubsequence(
                        "1. Ends the same without a fault: ", "Secret explore/ada", "1 finding in");
    }

    @Test
    @Tag("nightly")
    @Execution(ExecutionMode.CONCURRENT)
    void aFindingIsInBothReportsUntilTheBaselineAcceptsIt() throws Exception {
        var options =
                "--skip=idle,level-triggered,heals,sees-every-edit,survives-faults --baseline="
                        + work.resolve("baseline.txt");

        assertThat(explore(options + " --update-baseline", OPERATOR, "no-owner").exitCode())
                .isZero();
        assertThat(junitXml("failure")).isEqualTo(1);
        assertThat(work.resolve("report.html"))
                .content()
                .containsSubsequence(
                        "Objects remain", "Timeline", "<b>user</b>delete Greeting explore/ada");

        assertThat(explore(options, OPERATOR, "no-owner").orThrow())
                .contains("No findings besides 1 that the baseline accepts");
        assertThat(junitXml("failure")).isZero();
        assertThat(explore(options, OPERATOR, "lists-services").exitCode()).isEqualTo(2);
    }

    @Test
    @Tag("nightly")
    void aTestCommandReplacesTheScenariosAndItsFailureIsAFinding() throws IOException {
        var test =
                Files.writeString(
                        work.resolve("test.sh"),
                        "kubectl wait greeting/ada --for=jsonpath={.status.text}=done"
                                + " --timeout=2s");

        var result =
                explore(
                        "--test=sh "
                                + test
                                + " --replay=survives-faults:test:lost-response:create:configmaps:explore/ada-lock:1",
                        OPERATOR,
                        "already-exists-is-fatal");

        assertThat(result.all())
                .containsSubsequence(
                        "1. Survives faults: ",
                        "The test exited with code 1",
                        "timed out waiting",
                        "1 finding in");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    echo no config; exit 3                          | exited with code 3 before its first request | no config
                    echo waiting; MARKED                            | never connected                             | waiting
                    setsid MARKED & echo forked                     | exited with code 0                          | forked
                    (setsid MARKED &); kubectl get pods -A --watch  | changed nothing                             | It printed nothing
                    """)
    @Tag("nightly")
    void aBrokenOperatorEndsWithTheReasonAndLeavesNoProcess(
            String script, String reason, String output) throws IOException {
        var result = explore("--budget=1", "sh", "-c", script.replace("MARKED", markedProcess()));

        assertThat(result.errors()).contains(reason, output);
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(markedProcesses()).isEmpty();
    }

    /** Returns a command that runs for long, and that {@link #markedProcesses} finds. */
    private String markedProcess() throws IOException {
        return "tail -f " + Files.writeString(work.resolve("marker"), "");
    }

    private List<String> markedProcesses() {
        return ProcessHandle.allProcesses()
                .flatMap(each -> each.info().commandLine().stream())
                .filter(each -> each.matches("\\S*tail .*") && each.contains(work.toString()))
                .toList();
    }

    /** The test ends only in the first run. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("nightly")
    void aPropertyThatTheTimeDoesNotReachFailsTheExploration() {
        var result =
                explore(
                        "--time=20s --test=mkdir %s || sleep 60".formatted(work.resolve("ran")),
                        OPERATOR);

        assertThat(result.all()).contains("No result for idle, survives-faults", "faults: 0 of");
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @Test
    @Tag("nightly")
    void anOperatorThatFloodsIsStopped() {
        assertThat(explore("--timeout=2m", OPERATOR, "flood").errors())
                .contains("floods the API server");
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 9})
    @Tag("nightly")
    void aSignalToTheCommandLeavesNoProcess(int signal) throws IOException {
        var script =
                "(setsid %1$s &); %1$s & sleep 1; kill -%2$d $PPID; wait"
                        .formatted(markedProcess(), signal);

        var result = launcher("--timeout=1m", "sh", "-c", script).run(TIMEOUT);

        assertThat(result.exitCode()).isEqualTo(128 + signal);
        Polling.await("the end of the operator", TIMEOUT).until(() -> markedProcesses().isEmpty());
    }

    @Test
    void theOperatorCannotFindTheUsersCluster() throws IOException {
        var home = Files.createDirectories(work.resolve("home/.kube")).getParent();
        var own =
                Files.writeString(home.resolve(".kube/config"), "server: https://real.example")
                        .toString();
        Files.writeString(home.resolve(".toolrc"), "settings of other tools\n");
        var environment =
                Map.of(
                        "HOME",
                        home.toString(),
                        "KUBECONFIG",
                        own,
                        "KUBERNETES_SERVICE_HOST",
                        "real.example",
                        "KUBERNETES_MASTER",
                        "https://real.example");

        var seen =
                launcher(
                                "--budget=1",
                                "sh",
                                "-c",
                                "cat ~/.toolrc; env | grep real.example; grep -h server:"
                                        + " ~/.kube/config $KUBECONFIG")
                        .with(environment)
                        .run(TIMEOUT);

        assertThat(seen.errors())
                .contains("settings of other tools", "server: https://127.0.0.1:")
                .doesNotContain("real.example");
        assertThat(home.resolve(".toolrc")).exists();
        assertThat(
                        launcher("--budget=1", "manager", "--kubeconfig=" + own)
                                .with(environment)
                                .run(TIMEOUT)
                                .errors())
                .contains("names your own kubeconfig");
    }

    @Tag("nightly")
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void upstreamsDeploymentControllerHasNoFindings() throws IOException {
        var sample =
                Files.writeString(
                        work.resolve("web.yaml"),
                        """
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: web}
                        spec:
                          replicas: 1
                          selector: {matchLabels: {app: web}}
                          template:
                            metadata: {labels: {app: web}}
                            spec: {containers: [{name: web, image: "nginx:1.27"}]}
                        """);
        var command =
                ExternalCommand.of(
                        CommandUnderTest.LAUNCHER,
                        "explore",
                        "--apply=" + sample,
                        "--disable=deployment-controller",
                        "--kubernetes-version=1.34",
                        "--budget=6",
                        "--timeout=4s",
                        "--report-dir=" + work,
                        "--",
                        UpstreamProcess.binary("kube-controller-manager").toString(),
                        "--kubeconfig={kubeconfig}",
                        "--controllers=deployment-controller",
                        "--leader-elect=false",
                        "--secure-port=0");

        assertThat(command.run(TIMEOUT).orThrow())
                .containsPattern("Heals +1 passed")
                .containsPattern("Survives faults +\\d passed")
                .contains("No findings");
    }
}
