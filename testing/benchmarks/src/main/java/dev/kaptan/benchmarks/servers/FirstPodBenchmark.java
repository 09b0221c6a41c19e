package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.builtin.BuiltInImage;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;

/**
 * Measures the time from the start of an existing cluster to a new running Pod: on the embedded
 * engine, and on Kubernetes with its kubelet. All use the containerd and CNI plugins on the PATH.
 */
@Command(
        name = "first-pod",
        description =
                "From the start of an existing cluster to a new running Pod, beside Kubernetes"
                        + " (root)")
public final class FirstPodBenchmark implements Benchmark {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{
             "terminationGracePeriodSeconds":1,"containers":[{"name":"c","image":"%s"}]}}
            """;

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(
            names = "--user",
            description = "Run Kaptan as this user, who has subordinate IDs and can read the build")
    private @Nullable String user;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), user)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            var seconds =
                    planes.restarts(
                            "first Pod", FirstPodBenchmark::runPod, FirstPodBenchmark::deletePod);
            var table = new TargetTable(planes.sides());
            table.add(
                    "From the start to a new running Pod, s",
                    seconds,
                    each -> each,
                    2,
                    Target.NONE,
                    Target.atMost(user == null ? 0.3 : 0.25));
            return table.report();
        }
    }

    private static void runPod(RunningCluster cluster, String name)
            throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        cluster.post(PODS, POD.formatted(name, BuiltInImage.HELLO.reference()));
        RunningCluster.await(
                "the Pod", () -> !cluster.isEmpty(named(name) + ",status.phase%3DRunning"));
    }

    /** Leaves the next start no containers to restart or remove. */
    private static void deletePod(RunningCluster cluster, String name) throws InterruptedException {
        cluster.client().pods().inNamespace("default").withName(name).delete();
        RunningCluster.await("the Pod's deletion", () -> cluster.isEmpty(named(name)));
    }

    private static String named(String name) {
        return PODS + "?fieldSelector=metadata.name%3D" + name;
    }
}
