package dev.kaptan.benchmarks.testing;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares test classes on {@code kaptan-junit} with the same tests on fabric8's mock, in
 * alternating rounds.
 */
@Command(
        name = "tests",
        description =
                "Test classes on kaptan-junit compared with fabric8's mock, each round in its own"
                        + " JVM")
public final class JunitStartupBenchmark implements Benchmark {
    /** Matches the jars that the services need but a small project's tests would not have. */
    private static final Pattern EXCLUDED_JARS =
            Pattern.compile(
                    "spring|logback|log4j|jetty|grpc|opentelemetry|docker|protobuf|dnsjava");

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--classes")
    private int classes = 6;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        if (classes < 2) {
            throw new IllegalArgumentException("--classes must be 2 or more, is " + classes);
        }
        var own = new ArrayList<List<TestClassTimings>>();
        var mock = new ArrayList<List<TestClassTimings>>();
        for (int i = 0; i < rounds; i++) {
            own.add(measure(KaptanJunitSample.class, classes));
            mock.add(measure(Fabric8MockSample.class, classes));
        }
        var report =
                BenchmarkReport.of("Measurement", "kaptan-junit", "fabric8's mock", "Ratio")
                        .compare(
                                "First response, first class, ms",
                                own,
                                mock,
                                first(TestClassTimings::firstResponse),
                                0)
                        .compare(
                                "The same, CPU ms",
                                own,
                                mock,
                                first(TestClassTimings::firstResponseCpu),
                                0)
                        .compare(
                                "First response, later classes, ms",
                                own,
                                mock,
                                later(TestClassTimings::firstResponse),
                                0)
                        .compare(
                                "The same, CPU ms",
                                own,
                                mock,
                                later(TestClassTimings::firstResponseCpu),
                                0)
                        .compare(
                                "Live heap, last class, MB",
                                own,
                                mock,
                                all -> all.getLast().heap(),
                                0);
        report.addTable(
                BenchmarkReport.of(
                                "A Deployment of three Pods on kaptan-junit until ready",
                                "ms",
                                "CPU ms")
                        .row(
                                "First class",
                                summary(own, first(TestClassTimings::ready)),
                                summary(own, first(TestClassTimings::readyCpu)))
                        .row(
                                "Later classes",
                                summary(own, later(TestClassTimings::ready)),
                                summary(own, later(TestClassTimings::readyCpu))));
        return report;
    }

    private static ToDoubleFunction<List<TestClassTimings>> first(
            ToDoubleFunction<TestClassTimings> metric) {
        return all -> metric.applyAsDouble(all.getFirst());
    }

    private static ToDoubleFunction<List<TestClassTimings>> later(
            ToDoubleFunction<TestClassTimings> metric) {
        return all ->
                MeasurementSample.of(all.stream().skip(1).mapToDouble(metric).toArray()).median();
    }

    private static String summary(
            List<List<TestClassTimings>> rounds, ToDoubleFunction<List<TestClassTimings>> metric) {
        return MeasurementSample.of(rounds.stream().mapToDouble(metric).toArray()).summary(0);
    }

    private static List<TestClassTimings> measure(Class<?> tests, int classes)
            throws IOException, InterruptedException {
        var output =
                LocalCommandRunner.run(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classPath(),
                        TestClassTimer.class.getName(),
                        tests.getName(),
                        Integer.toString(classes));
        var classTimings =
                output.lines()
                        .filter(line -> line.startsWith(TestClassTimer.RESULT))
                        .map(line -> line.substring(TestClassTimer.RESULT.length()))
                        .map(TestClassTimings::parse)
                        .toList();
        System.err.println(tests.getSimpleName() + " " + classTimings);
        return classTimings;
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !EXCLUDED_JARS.matcher(Path.of(entry).getFileName().toString()).find())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
