package dev.kaptan.benchmarks.process;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures the memory and CPU usage of an idle process. */
public final class IdleProcessBenchmark implements Benchmark {

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public String summary() {
        return "resident memory and CPU of a process: --pid=PID --seconds=60";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws InterruptedException {
        var process = new ProcessUsage(Long.parseLong(arguments.required("pid")));
        int seconds = arguments.number("seconds", 60);
        double before = process.cpuSeconds();
        TimeUnit.SECONDS.sleep(seconds);
        double cpu = (process.cpuSeconds() - before) / seconds * 100;
        return BenchmarkReport.of(
                        "seconds", "resident, MB", "peak resident, MB", "CPU, % of a core")
                .row(
                        seconds,
                        process.residentMegabytes(),
                        process.peakResidentMegabytes(),
                        String.format(Locale.ROOT, "%.2f", cpu));
    }
}
