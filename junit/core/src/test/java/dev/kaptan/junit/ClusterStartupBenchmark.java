package dev.kaptan.junit;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * Prints what clusters cost that start one after the other in a JVM: until the first answer, until
 * a Deployment of three is ready, and the heap. Its argument is their number.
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
                var answered = TimeSample.now();
                deploy(cluster, "first");
                var ready = TimeSample.now();
                deploy(cluster, "second");
                System.out.printf(
                        "| %d | %s | %s | %s | %d MB |%n",
                        number,
                        answered.since(begin),
                        ready.since(answered),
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
