package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.ArrayList;

/**
 * Measures the Pods per second of the scheduling loop alone. Bindings succeed immediately and are
 * fed back as informer events.
 */
@Command(name = "loop", description = "Pods/s of the scheduler's loop in this process")
public final class SchedulerLoopBenchmark implements Benchmark {

    @Option(names = "--nodes")
    private int nodes = 5000;

    @Option(names = "--pods")
    private int pods = 10_000;

    @Option(names = "--zones")
    private int zones = 3;

    @Option(names = "--rounds")
    private int count = 5;

    @Option(names = "--heartbeats", description = "Node updates per second")
    private int heartbeats = 0;

    @Option(names = "--apart", description = "10: also run with anti-affinity on every tenth Pod")
    private int apart = 0;

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var rounds = new ArrayList<SchedulingWorkloadRunner>();
        rounds.add(
                new SchedulingWorkloadRunner(
                        new SchedulingWorkload(nodes, pods, zones, heartbeats, 0)));
        if (apart > 0) {
            rounds.add(
                    new SchedulingWorkloadRunner(
                            new SchedulingWorkload(nodes, pods, zones, heartbeats, apart)));
        }
        for (int round = 0; round <= count; round++) {
            for (var each : rounds) { // alternate between the workloads
                each.run(round);
            }
        }
        var report =
                BenchmarkReport.of(
                        "nodes",
                        "pods",
                        "with anti-affinity",
                        "zones",
                        "Node updates/s",
                        "pods/s [min..max]",
                        "pods per CPU second");
        rounds.forEach(each -> each.report(report));
        return report;
    }
}
