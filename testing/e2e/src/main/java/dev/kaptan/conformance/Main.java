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

    private Main() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new Main()).execute(args));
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
                    new ConformanceSuite(client, "conformance-" + run)
                            .run(selectedTests(), parallelism, Main::printProgress);
            System.out.print(ConformanceReport.of(results));
            return ConformanceReport.isSuccess(results) ? 0 : 1;
        }
    }

    /** Prints each result, so that a long run shows progress. */
    private static void printProgress(ConformanceSuite.TestResult result) {
        System.err.printf(
                "%s %s%n%s",
                result.passed() ? "passed" : "FAILED",
                result.testName(),
                result.passed() ? "" : "      " + result.failure() + "\n");
    }

    private List<String> selectedTests() {
        var ofArea = ConformanceTestList.areas().getOrDefault(area, List.of());
        return ConformanceSuite.testNames().stream()
                .filter(sentence -> area.isEmpty() || ofArea.contains(sentence))
                .filter(sentence -> matches.stream().anyMatch(sentence::contains))
                .toList();
    }
}
