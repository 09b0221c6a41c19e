package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.benchmarks.Report;
import dev.kaptan.benchmarks.Sample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.util.ArrayList;
import java.util.List;

/** Rounds of one shape, of which the first warms up. */
final class LoopRounds {

    private final LoopShape shape;
    private final ProcessUsage process = new ProcessUsage(ProcessHandle.current().pid());
    private final List<Double> rates = new ArrayList<>();
    private final List<Double> ratesOfCpu = new ArrayList<>();

    LoopRounds(LoopShape shape) {
        this.shape = shape;
    }

    void run(int number) throws InterruptedException {
        var round = new LoopRound(shape, number);
        double before = process.cpuSeconds();
        double rate = round.podsPerSecond();
        double cpu = process.cpuSeconds() - before;
        System.err.printf(
                "round %d, %d apart: %.0f pods/s, %.2f s of CPU%n",
                number, shape.podsApart(), rate, cpu);
        if (number > 0) {
            rates.add(rate);
            ratesOfCpu.add(shape.pods() / cpu);
        }
    }

    void report(Report report) {
        report.row(
                shape.nodes(),
                shape.pods(),
                shape.podsApart(),
                shape.zones(),
                shape.heartbeats(),
                summary(rates),
                summary(ratesOfCpu));
    }

    private static String summary(List<Double> values) {
        return Sample.of(values.stream().mapToDouble(Double::doubleValue).toArray()).summary(0);
    }
}
