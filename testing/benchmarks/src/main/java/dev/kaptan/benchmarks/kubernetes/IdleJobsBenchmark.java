package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU cost of finished Jobs and idle CronJobs on a single-process server. Samples the
 * CPU usage before they are created, while they exist and after their deletion.
 */
@Command(
        name = "jobs",
        description = "CPU of an idle server with and without CronJobs and finished Jobs")
public final class IdleJobsBenchmark implements Benchmark {

    private static final int CLIENTS = 8;
    private static final int TRIES = 600;
    private static final String FINISHED = "\"completionTime\"";

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--count")
    private int count = 1_000;

    @Option(names = "--rest", description = "Idle seconds before each measurement")
    private int rest = 60;

    @Option(names = "--seconds")
    private int seconds = 60;

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Override
    public BenchmarkReport run() throws Exception {
        var process = new ProcessUsage(pid);
        var report =
                BenchmarkReport.of(
                        "CronJobs and finished Jobs", "CPU, % of a core", "resident, MB");
        try (RawApiClient api = kubeconfig.connect()) {
            measure("none", rest, seconds, process, report);
            try (var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-jobs")) {
                ClosedLoopLoad.times(
                        count,
                        CLIENTS,
                        (client, number) -> create(api, benchmarkNamespace, number));
                awaitJobs(api, benchmarkNamespace, count);
                measure(count + " of each", rest, seconds, process, report);
            }
            awaitNone(api);
            measure("none again", rest, seconds, process, report);
        }
        return report;
    }

    /** Creates a Job, and a CronJob that is due once a year. */
    private static void create(
            RawApiClient api, BenchmarkNamespace benchmarkNamespace, int number) {
        var job =
                """
                {"template":{"spec":{"restartPolicy":"Never","containers":[\
                {"name":"c","image":"busybox:1.36","command":["true"]}]}}}\
                """;
        api.post(
                benchmarkNamespace.batch("jobs"),
                "{\"metadata\":{\"name\":\"job-%d\"},\"spec\":%s}".formatted(number, job));
        api.post(
                benchmarkNamespace.batch("cronjobs"),
                """
                {"metadata":{"name":"cron-%d"},"spec":{"schedule":"0 0 1 1 *",\
                "jobTemplate":{"spec":%s}}}\
                """
                        .formatted(number, job));
    }

    private static void awaitJobs(
            RawApiClient api, BenchmarkNamespace benchmarkNamespace, int count)
            throws InterruptedException {
        int finished = 0;
        for (int i = 0; i < TRIES; i++) {
            finished = api.get(benchmarkNamespace.batch("jobs")).split(FINISHED, -1).length - 1;
            if (finished == count) {
                return;
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new IllegalStateException("only " + finished + " Jobs have finished");
    }

    private static void awaitNone(RawApiClient api) throws InterruptedException {
        for (int i = 0; i < TRIES; i++) {
            if (!api.get("/api/v1/namespaces").contains("\"benchmark-jobs\"")) {
                return;
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new IllegalStateException("the Jobs' namespace was not deleted");
    }

    private static void measure(
            String what, int rest, int seconds, ProcessUsage process, BenchmarkReport report)
            throws InterruptedException {
        TimeUnit.SECONDS.sleep(rest);
        double before = process.cpuSeconds();
        TimeUnit.SECONDS.sleep(seconds);
        double cpu = (process.cpuSeconds() - before) / seconds * 100;
        System.err.printf("%s: %.2f %%%n", what, cpu);
        report.row(what, String.format(Locale.ROOT, "%.2f", cpu), process.residentMegabytes());
    }
}
