package dev.kaptan.junit;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * Starts clusters one after another in one JVM and prints the time to the first response, the time
 * until a three-replica Deployment is ready, and the heap use. The argument is the number of
 * clusters.
 */
final class ClusterStartupBenchmark {
    private static final int MEGABYTE = 1_000_000;

    private ClusterStartupBenchmark() {}

    private record TimeSample(long nanos, long cpuMillis) {
        static TimeSample now() {
            var cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
            return new TimeSample(System.nanoTime(), cpu.toMillis());
        }

        String since(TimeSample before) {
            return "%d ms (%d ms CPU)"
                    .formatted(
                            TimeUnit.NANOSECONDS.toMillis(nanos - before.nanos),
                            cpuMillis - before.cpuMillis);
        }
    }

    public static void main(String... arguments) {
        System.out.println(
                "| cluster | first answer | Deployment of three ready | another one | heap |");
        System.out.println("|---|---|---|---|---|");
        for (int number = 1; number <= Integer.parseInt(arguments[0]); number++) {
            var begin = TimeSample.now();
            try (var cluster = Kaptan.start()) {
                cluster.client().namespaces().list();
                var responded = TimeSample.now();
                deploy(cluster, "first");
                var ready = TimeSample.now();
                deploy(cluster, "second");
                System.out.printf(
                        "| %d | %s | %s | %s | %d MB |%n",
                        number,
                        responded.since(begin),
                        ready.since(responded),
                        TimeSample.now().since(ready),
                        heap());
            }
        }
    }

    private static void deploy(Kaptan cluster, String namespace) {
        cluster.createNamespace(namespace);
        try (KubernetesClient client = cluster.client(namespace)) {
            cluster.apply("web.yaml", namespace);
            client.apps().deployments().withName("web").waitUntilReady(60, TimeUnit.SECONDS);
        }
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE;
    }
}
