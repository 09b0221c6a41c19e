package dev.kaptan.build.tests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the tests of shards with Maven. */
final class ShardRunner {

    static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final Duration BUILD_TIMEOUT = Duration.ofHours(2);
    private static final Duration RESET_TIMEOUT = Duration.ofMinutes(2);
    private static final String DISTRIBUTION = "KAPTAN_DIST";

    /** Marks the processes of a run, because a test's cluster detaches itself. */
    private static final String MARKER = "KAPTAN_QUALIFY_RUN";

    /**
     * @param failures the names of the failed tests, or why there is no result
     * @param retry the classes to run again
     */
    record Attempt(TestReport report, List<String> failures, List<TestClass> retry) {}

    private final Path root;
    private final Path logs;
    private final String id = UUID.randomUUID().toString();
    private boolean executableFailed;
    private volatile boolean stopped;

    ShardRunner(Path root) throws IOException {
        this.root = root;
        this.logs = Files.createDirectories(root.resolve("target/qualify"));
    }

    Path log(String name) {
        return logs.resolve(name.replace('/', '-') + ".log");
    }

    /** Builds the executable if the shard needs it, and returns whether the shard can run. */
    boolean prepare(Shard shard) throws IOException, InterruptedException {
        Files.deleteIfExists(log(shard.name()));
        if (!shard.needsExecutable() || System.getenv(DISTRIBUTION) != null) {
            return true;
        }
        executableFailed =
                executableFailed
                        || run(
                                                new ProcessBuilder(
                                                        root + "/tools/build", "executable"),
                                                "executable",
                                                BUILD_TIMEOUT)
                                        .orElse(1)
                                != 0;
        return !executableFailed;
    }

    Attempt attempt(Shard shard, List<TestClass> classes) throws IOException, InterruptedException {
        var maven = new ProcessBuilder(command(shard, classes));
        if (shard.needsExecutable()) {
            maven.environment().putIfAbsent(DISTRIBUTION, root + "/cli/native/target/kaptan");
        } else {
            maven.environment().remove(DISTRIBUTION);
        }
        var start = Instant.now();
        var code = run(maven, shard.name(), TIMEOUT);
        var report = TestReport.read(root, start);
        if (code.isEmpty()) {
            return new Attempt(
                    report,
                    List.of("timeout after " + TIMEOUT.toMinutes() + " minutes"),
                    List.of());
        }
        var failures = new ArrayList<String>();
        var retry = new ArrayList<TestClass>();
        for (var type : classes) {
            if (failures.addAll(failuresOf(type, report))) {
                retry.add(type);
            }
        }
        // Failed tests do not fail this build, so only all of it can be repeated.
        return code.getAsInt() == 0
                ? new Attempt(report, failures, retry)
                : new Attempt(report, List.of("the build failed"), classes);
    }

    private static List<String> failuresOf(TestClass type, TestReport report) {
        var results =
                report.results().stream().filter(each -> each.type().equals(type.name())).toList();
        return results.isEmpty()
                ? List.of(type.simpleName() + " has no report")
                : new TestReport(results)
                        .with(TestReport.Status.FAILED).stream()
                                .map(each -> type.simpleName() + "." + each.test())
                                .toList();
    }

    private List<String> command(Shard shard, List<TestClass> classes) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                root + "/tools/maven",
                                "-B",
                                "verify",
                                "-Dmaven.test.failure.ignore"));
        command.addAll(
                List.of(includes("surefire", classes, false), includes("failsafe", classes, true)));
        command.addAll(
                List.of(
                        "-am",
                        "-pl",
                        classes.stream()
                                .map(TestClass::module)
                                .distinct()
                                .collect(Collectors.joining(","))));
        var tier = shard.tier().orElse(Tier.NIGHTLY);
        if (tier != Tier.VERIFY) {
            command.addAll(List.of("-P" + tier.tag(), "-T2")); // a cluster takes a whole core
        }
        if (shard.tier().isEmpty()) {
            command.addAll(List.of("-Dkaptan.tests.only=", "-Dkaptan.its.only="));
        }
        command.addAll(shard.options());
        return command;
    }

    private String includes(String plugin, List<TestClass> classes, boolean failsafe)
            throws IOException {
        var patterns = new ArrayList<>(List.of("None.java")); // an empty file would select all
        classes.stream()
                .map(TestClass::name)
                .filter(name -> TestClass.isRunByFailsafe(name) == failsafe)
                .forEach(name -> patterns.add(name.replace('.', '/') + ".java"));
        return "-D%s.includesFile=%s"
                .formatted(plugin, Files.write(logs.resolve(plugin + ".includes"), patterns));
    }

    /** Returns the exit code, or nothing after a timeout. No process of the command survives it. */
    private OptionalInt run(ProcessBuilder command, String name, Duration timeout)
            throws IOException, InterruptedException {
        command.environment().put(MARKER, id);
        var process =
                command.directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()))
                        .start();
        try {
            process.getOutputStream().close();
            boolean exited = !stopped && process.waitFor(timeout);
            // Ctrl-C may reach Maven first.
            if (stopped || (exited && Set.of(129, 130, 143).contains(process.exitValue()))) {
                throw new InterruptedException();
            }
            return exited ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        } finally {
            kill(Stream.concat(process.descendants(), Stream.of(process.toHandle())));
        }
    }

    /** Kills the current run, which then has no result. */
    void stop() {
        stopped = true;
        kill(ProcessHandle.current().descendants());
    }

    /** Kills the tests, resets the clusters that they leave, and kills what remains of those. */
    private synchronized void kill(Stream<ProcessHandle> tests) {
        var clusters = marked().flatMap(ShardRunner::dataDirectoryOf).distinct().toList();
        tests.forEach(ProcessHandle::destroyForcibly);
        clusters.forEach(this::reset);
        marked().forEach(ProcessHandle::destroyForcibly);
    }

    private static Stream<String> dataDirectoryOf(ProcessHandle process) {
        return procFile(process, "cmdline").stream()
                .dropWhile(argument -> !argument.equals("--data-dir"))
                .skip(1)
                .limit(1);
    }

    /** A killed cluster would keep its containers, its networks and its ranges of addresses. */
    private void reset(String dataDirectory) {
        try {
            var process =
                    new ProcessBuilder(
                                    root + "/cli/target/kaptan/bin/kaptan",
                                    "reset",
                                    "--force",
                                    "--data-dir",
                                    dataDirectory)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log("reset").toFile()))
                            .start();
            process.waitFor(RESET_TIMEOUT);
            process.destroyForcibly();
        } catch (IOException e) {
            System.err.println("qualify: cannot reset " + dataDirectory + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Stream<ProcessHandle> marked() {
        return ProcessHandle.allProcesses()
                .filter(process -> procFile(process, "environ").contains(MARKER + "=" + id));
    }

    private static List<String> procFile(ProcessHandle process, String name) {
        try {
            var bytes = Files.readAllBytes(Path.of("/proc/" + process.pid(), name));
            return List.of(new String(bytes, StandardCharsets.UTF_8).split("\0"));
        } catch (IOException exitedOrNotLinux) {
            return List.of();
        }
    }
}
