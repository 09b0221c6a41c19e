package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU cost of finished Jobs and of CronJobs that are not due, on a single-process
 * server: before they exist, with them, and after their deletion.
 */
public final class IdleJobsBenchmark implements Benchmark {

    private static final int CLIENTS = 8;
    private static final int TRIES = 600;
    private static final String FINISHED = "\"completionTime\"";

    @Override
    public String name() {
        return "jobs";
    }

    @Override
    public String summary() {
        return "CPU of an idle server with and without CronJobs and finished Jobs: --pid=PID (of"
                + " the server) --kubeconfig=FILE --count=1000 (of each) --rest=60 (seconds"
                + " before each measurement) --seconds=60";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        int count = arguments.number("count", 1_000);
        int rest = arguments.number("rest", 60);
        int seconds = arguments.number("seconds", 60);
        var process = new ProcessUsage(Long.parseLong(arguments.required("pid")));
        var report =
                BenchmarkReport.of(
                        "CronJobs and finished Jobs", "CPU, % of a core", "resident, MB");
        try (RawApiClient api = RawApiClient.open(arguments)) {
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

    /** The CronJob is due once a year. */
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
