package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.util.ArrayList;
import java.util.List;

/** Runs the rounds of one workload. The first round is a warm-up. */
final class SchedulingWorkloadRunner {

    private final SchedulingWorkload workload;
    private final ProcessUsage process = new ProcessUsage(ProcessHandle.current().pid());
    private final List<Double> rates = new ArrayList<>();
    private final List<Double> ratesPerCpuSecond = new ArrayList<>();

    SchedulingWorkloadRunner(SchedulingWorkload workload) {
        this.workload = workload;
    }

    void run(int number) throws InterruptedException {
        var round = new SchedulingRound(workload, number);
        double before = process.cpuSeconds();
        double rate = round.podsPerSecond();
        double cpu = process.cpuSeconds() - before;
        System.err.printf(
                "round %d, %d with anti-affinity: %.0f pods/s, %.2f s of CPU%n",
                number, workload.antiAffinityPods(), rate, cpu);
        if (number > 0) {
            rates.add(rate);
            ratesPerCpuSecond.add(workload.pods() / cpu);
        }
    }

    void report(BenchmarkReport report) {
        report.row(
                workload.nodes(),
                workload.pods(),
                workload.antiAffinityPods(),
                workload.zones(),
                workload.heartbeats(),
                summary(rates),
                summary(ratesPerCpuSecond));
    }

    private static String summary(List<Double> values) {
        return MeasurementSample.of(values.stream().mapToDouble(Double::doubleValue).toArray())
                .summary(0);
    }
}
