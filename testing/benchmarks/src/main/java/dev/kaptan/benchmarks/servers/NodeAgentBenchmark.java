package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.builtin.BuiltInImage;

import io.fabric8.kubernetes.client.readiness.Readiness;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares the node agent with the kubelet, each on the containerd of the PATH: the time of a Pod
 * that exits at once, and the CPU time for Pods with probes. Kaptan's CPU time is that of its whole
 * process, which includes the control plane.
 */
@Command(
        name = "node-agent",
        description = "Short Pods and probes, beside the kubelet and kube-proxy (root)")
public final class NodeAgentBenchmark implements Benchmark {

    private static final String SHORT_POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{"restartPolicy":"Never",
             "volumes":[{"name":"busybox","hostPath":{"path":"%s"}}],
             "containers":[{"name":"c","image":"%s","command":["/busybox","true"],
              "volumeMounts":[{"name":"busybox","mountPath":"/busybox"}]}]}}
            """;
    private static final String PROBED_POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{
             "terminationGracePeriodSeconds":1,"containers":[{"name":"c","image":"%s",
              "livenessProbe":{"httpGet":{"port":80},"periodSeconds":%3$d,"timeoutSeconds":10},
              "readinessProbe":{"httpGet":{"port":80},"periodSeconds":%3$d,"timeoutSeconds":10}}]}}
            """;

    private record Result(MeasurementSample seconds, double cpuPercent) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--short-pods", description = "Pods that run one after another")
    private int shortPods = 100;

    @Option(names = "--probed-pods")
    private int probedPods = 80;

    @Option(names = "--period", description = "Seconds between two probes of each kind")
    private int period = 5;

    @Option(
            names = "--seconds",
            description = "The length of the CPU measurement, and of the wait before it")
    private int window = 60;

    @Option(names = "--busybox", paramLabel = "FILE", description = "A statically linked BusyBox")
    private Path busybox = Path.of("/bin/busybox");

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            var results =
                    planes.onNewClusters(
                            "node agent",
                            cluster -> new Result(runShortPods(cluster), probeCpu(cluster)));
            var table = new TargetTable(planes.sides());
            table.add(
                    "From creation to Succeeded, median of %d, s".formatted(shortPods),
                    results,
                    each -> each.seconds().median(),
                    2,
                    Target.atMost(0.5));
            table.add(
                    "The slowest of them, s",
                    results,
                    each -> each.seconds().quantile(1),
                    2,
                    Target.atMost(1));
            table.add(
                    "CPU with %d probed Pods, %% of a core".formatted(probedPods),
                    results,
                    Result::cpuPercent,
                    1,
                    Target.atMost(1));
            return table.report();
        }
    }

    /** A first, unmeasured Pod waits until the node is ready. */
    private MeasurementSample runShortPods(RunningCluster cluster)
            throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        var seconds = new double[shortPods + 1];
        for (int i = 0; i < seconds.length; i++) {
            var name = "short-" + i;
            long begin = System.nanoTime();
            cluster.post(
                    RunningCluster.PODS,
                    SHORT_POD.formatted(name, busybox, BuiltInImage.HELLO.reference()));
            cluster.awaitPod(name, pod -> "Succeeded".equals(pod.getStatus().getPhase()));
            seconds[i] = RunningCluster.secondsSince(begin);
        }
        cluster.deletePods();
        return MeasurementSample.of(Arrays.copyOfRange(seconds, 1, seconds.length));
    }

    private double probeCpu(RunningCluster cluster) throws IOException, InterruptedException {
        var names = IntStream.range(0, probedPods).mapToObj(i -> "probed-" + i).toList();
        names.forEach(name ->
                cluster.post(
                        RunningCluster.PODS,
                        PROBED_POD.formatted(name, BuiltInImage.HELLO.reference(), period)));
        names.forEach(name -> cluster.awaitPod(name, Readiness::isPodReady));
        double percent =
                cpuPercent(
                        cluster.server() instanceof UpstreamNode upstream
                                ? upstream.startKubeProxy()
                                : cluster.server().processes());
        cluster.deletePods();
        return percent;
    }

    private double cpuPercent(List<ProcessUsage> processes) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(window));
        double before = processes.stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
        Thread.sleep(Duration.ofSeconds(window));
        return 100
                * (processes.stream().mapToDouble(ProcessUsage::cpuSeconds).sum() - before)
                / window;
    }
}
