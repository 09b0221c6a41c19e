package dev.kaptan.conformance;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** Runs the conformance tests against the cluster in a kubeconfig and prints a report. */
@Command(
        name = "testing/e2e/run",
        mixinStandardHelpOptions = true,
        description = "Runs tests of Kubernetes' conformance list on any cluster.")
public final class Main implements Callable<Integer> {

    @Option(names = "--kubeconfig", description = "an administrator's; default: the usual places")
    private @Nullable Path kubeconfig;

    @Option(names = "--area", description = "only tests of this area, for example watch")
    private String area = "";

    @Option(
            names = "--match",
            description = "only tests whose name contains this text; may be given several times")
    private List<String> matches = List.of("");

    @Option(
            names = "--at-a-time",
            description = "how many tests run beside each other; default: ${DEFAULT-VALUE}")
    private int parallelism = 1;

    private final ExpectedGaps gaps = ExpectedGaps.read();

    @Option(
            names = "--form",
            description =
                    "the cluster is Kaptan on this host, as one of ${COMPLETION-CANDIDATES}: adds"
                            + " the tests of a local cluster, and expects the form's gaps")
    private @Nullable Form form;

    private Main() {}

    public static void main(String[] args) {
        System.exit(
                new CommandLine(new Main())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .execute(args));
    }

    @Override
    public Integer call() throws Exception {
        var config =
                kubeconfig == null
                        ? Config.autoConfigure(null)
                        : Config.fromKubeconfig(Files.readString(kubeconfig));
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            String run = UUID.randomUUID().toString().substring(0, 8);
            var results =
                    new ConformanceSuite(
                                    client,
                                    "conformance-" + run,
                                    true,
                                    form == null ? null : form.hostName())
                            .run(selectedTests(), parallelism, this::printProgress).stream()
                                    .map(this::judge)
                                    .toList();
            System.out.print(ConformanceReport.of(results));
            printGaps(results);
            return ConformanceReport.isSuccess(results) ? 0 : 1;
        }
    }

    private ConformanceSuite.TestResult judge(ConformanceSuite.TestResult result) {
        return form == null ? result : gaps.judge(form, result);
    }

    private void printGaps(List<ConformanceSuite.TestResult> judged) {
        var known = form;
        if (known != null) {
            System.out.printf(
                    "%d of those that passed have failed as gaps.tsv expects%n",
                    judged.stream()
                            .filter(each ->
                                    each.passed() && gaps.of(known, each.testName()).isPresent())
                            .count());
        }
    }

    /** Prints each result, so that a long run shows progress. */
    private void printProgress(ConformanceSuite.TestResult result) {
        var judged = judge(result);
        var failure = judged.passed() ? result.failure() : judged.failure();
        System.err.printf(
                "%s %s%n%s",
                !judged.passed() ? "FAILED" : result.passed() ? "passed" : "known gap",
                result.testName(),
                failure.isEmpty() ? "" : "      " + failure + "\n");
    }

    private List<String> selectedTests() {
        var ofArea = ConformanceTestList.areas().getOrDefault(area, List.of());
        return (form == null ? ConformanceSuite.testNames() : ConformanceSuite.formTestNames())
                .stream()
                        .filter(sentence -> area.isEmpty() || ofArea.contains(sentence))
                        .filter(sentence -> matches.stream().anyMatch(sentence::contains))
                        .toList();
    }
}
