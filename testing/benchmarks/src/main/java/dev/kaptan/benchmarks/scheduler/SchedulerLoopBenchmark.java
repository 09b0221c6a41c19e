package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;

import java.util.ArrayList;

/**
 * Measures the Pods per second of the scheduling loop alone. Bindings succeed immediately and are
 * fed back as informer events.
 */
public final class SchedulerLoopBenchmark implements Benchmark {

    @Override
    public String name() {
        return "loop";
    }

    @Override
    public String summary() {
        return "pods/s of the scheduler's loop in this process: --nodes=5000 --pods=10000 --zones=3"
                + " --rounds=5 --heartbeats=0 (Node updates/s) --apart=0 (10: also run with"
                + " anti-affinity on every tenth Pod)";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws InterruptedException {
        int nodes = arguments.number("nodes", 5000);
        int pods = arguments.number("pods", 10_000);
        int zones = arguments.number("zones", 3);
        int count = arguments.number("rounds", 5);
        int heartbeats = arguments.number("heartbeats", 0);
        int apart = arguments.number("apart", 0);
        var rounds = new ArrayList<SchedulingRounds>();
        rounds.add(new SchedulingRounds(new SchedulingWorkload(nodes, pods, zones, heartbeats, 0)));
        if (apart > 0) {
            rounds.add(
                    new SchedulingRounds(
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
