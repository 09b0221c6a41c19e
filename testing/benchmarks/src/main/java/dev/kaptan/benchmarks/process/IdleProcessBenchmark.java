package dev.kaptan.benchmarks.process;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures the memory and CPU usage of an idle process. */
@Command(name = "idle", description = "Resident memory and CPU of a process")
public final class IdleProcessBenchmark implements Benchmark {

    @Option(names = "--seconds")
    private int seconds = 60;

    @Option(names = "--pid", required = true, description = "The process ID")
    private long pid;

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var process = new ProcessUsage(pid);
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
