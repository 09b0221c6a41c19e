package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A release of Kaptan's chart, in a namespace that enforces the {@code restricted} level.
 *
 * @param outer the kubeconfig of the cluster that runs it
 */
record HelmRelease(Path outer, String name) {

    /** The chart's default image. */
    static final String IMAGE = "kaptan:latest";

    static final String ALL_FEATURES = "--values=cli/src/test/resources/chart-values.yaml";
    static final String ONE_REPLICA =
            "--set=state.replicas=1,gateway.replicas=1,scheduler.replicas=1,controller.replicas=1";

    private static final Duration LONG = Duration.ofMinutes(30);
    private static final String NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata:
              name: inside
              labels:
                pod-security.kubernetes.io/enforce: restricted
                pod-security.kubernetes.io/warn: restricted
            """;

    HelmRelease {
        command(outer, List.of("kubectl", "apply", "-f", "-"))
                .withInput(NAMESPACE)
                .run(LONG)
                .orThrow();
    }

    /**
     * Builds the image from this build's jars.
     *
     * @param trainingSeconds the time limit of each AOT training run
     */
    static void buildImage(String trainingSeconds) {
        ExternalCommand.of(
                        "docker",
                        "build",
                        "--build-arg=BUILD_IMAGE=eclipse-temurin:25-jre",
                        "--build-arg=TRAINING_SECONDS=" + trainingSeconds,
                        "--tag=" + IMAGE,
                        "cli/target/kaptan")
                .in(LaunchedCluster.ROOT)
                .run(LONG)
                .orThrow();
    }

    /** Runs {@code helm install} or {@code helm upgrade}. */
    ExternalCommand.Result helm(String action, String... options) {
        return run(List.of(ExternalTools.helm(), action, name, "helm/kaptan"), options);
    }

    /** Like {@link #helm}, but waits for all Pods and runs the chart's test. Returns the notes. */
    String deploy(String action, String... options) {
        var waiting = Stream.concat(Stream.of(options), Stream.of("--wait", "--timeout=25m"));
        var result = helm(action, waiting.toArray(String[]::new));
        assertThat(result.exitCode())
                .as(() -> result.all() + run(List.of("kubectl"), "get", "pods,events").all())
                .isZero();
        run(List.of(ExternalTools.helm(), "test", name)).orThrow();
        return result.output();
    }

    /** Runs kubectl on the outer cluster, in the release's namespace. */
    String kubectl(String... args) {
        return run(List.of("kubectl"), args).orThrow();
    }

    /** Returns a file of the keys that the release has created for a service. */
    String key(String service, String file) {
        var path = "jsonpath={.data.%s}".formatted(file.replace(".", "\\."));
        var encoded = kubectl("get", "secret", name + "-" + service + "-keys", "-o", path);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** Returns the URL of the gateway's cluster IP, which the host of a Kaptan cluster reaches. */
    String serviceUrl() {
        var address = kubectl("get", "service", name + "-gateway", "-o", "jsonpath={..clusterIP}");
        return "https://" + address + ":6443";
    }

    /** Saves the inner cluster's kubeconfig. */
    Inner inner(Path directory, String server) throws IOException {
        var kubeconfig = Files.writeString(directory.resolve(name), key("admin", "kubeconfig"));
        return new Inner(kubeconfig, server);
    }

    /** The cluster that a release runs. */
    record Inner(Path kubeconfig, String server) {

        String kubectl(String... args) {
            var program = List.of("kubectl", "--server=" + server, "--tls-server-name=localhost");
            return command(kubeconfig, program, args).run(LONG).orThrow();
        }

        void runsADeployment(String name) {
            kubectl("create", "deployment", name, "--image=kaptan.dev/hello:1", "--replicas=2");
            kubectl("rollout", "status", "deployment/" + name, "--timeout=300s");
        }
    }

    /** Upgrades to another tag of the image, while a client writes. */
    void upgradeLosesNoWrite(Inner inner, String image) throws InterruptedException {
        try (var writer = ContinuousWriter.start(inner.kubeconfig(), inner.server())) {
            writer.awaitMore();
            deploy("upgrade", "--reuse-values", "--set=image.tag=" + image.split(":", 2)[1]);
            TestCluster.eventually(
                    "all Pods run the next image",
                    Duration.ofMinutes(5),
                    () ->
                            kubectl(
                                    "get",
                                    "pods",
                                    "--field-selector=status.phase=Running",
                                    "-o",
                                    "jsonpath={..spec.containers[0].image}"),
                    images -> Stream.of(images.split(" ")).allMatch(image::equals));
            writer.awaitMore();
            writer.stop();
            System.out.println(writer.report());
            assertThat(writer.lost()).as("acknowledged and not there").isEmpty();
        }
    }

    private ExternalCommand.Result run(List<String> program, String... args) {
        var scoped = Stream.concat(program.stream(), Stream.of("--namespace=inside")).toList();
        return command(outer, scoped, args).run(LONG);
    }

    private static ExternalCommand command(Path kubeconfig, List<String> program, String... args) {
        var all = Stream.concat(program.stream(), Stream.of(args)).toArray(String[]::new);
        return ExternalCommand.of(all)
                .in(LaunchedCluster.ROOT)
                .with(Map.of("KUBECONFIG", kubeconfig.toString()));
    }
}
