package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;

import java.util.ArrayList;

/** Pods per second of the loop alone: its bindings succeed at once, and their news come back. */
public final class SchedulerLoopBenchmark implements Benchmark {

    @Override
    public String name() {
        return "loop";
    }

    @Override
    public String summary() {
        return "pods/s of the scheduler's loop in this process:"
                + " --nodes=5000 --pods=10000 --zones=3 --rounds=5 --heartbeats=0 (Node news/s)"
                + " --apart=0 (10: also with every tenth Pod off Nodes that have another such)";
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
            rounds.add(new SchedulingRounds(new SchedulingWorkload(nodes, pods, zones, heartbeats, apart)));
        }
        for (int round = 0; round <= count; round++) {
            for (var each : rounds) { // in turn
                each.run(round);
            }
        }
        var report =
                BenchmarkReport.of(
                        "nodes",
                        "pods",
                        "of them with anti-affinity",
                        "zones",
                        "Node news/s",
                        "pods/s [least..most]",
                        "pods in a second of CPU");
        rounds.forEach(each -> each.report(report));
        return report;
    }
}
