package dev.kaptan.build.tests;

import dev.kaptan.build.tests.ShardRecord.Entry;
import dev.kaptan.build.tests.ShardRecord.Outcome;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program behind {@code tools/qualify} (ADR 132). */
public final class Qualification {

    private static final String USAGE =
            """
            Usage: tools/qualify [OPTION]... [SHARD]...
            Runs each shard that has not passed on these sources, and records its result.
            A SHARD is a name or a pattern, such as 'nightly/*'. The default is all of them.
            The shard upstream/conformance does not run here: see --conformance.

              --list         Print the state of the shards, and run none
              --record=FILE  The record (default: target/qualification.tsv)
              --minutes=N    Start no shard that may end after N minutes
              --rotate=N     Run only number N, in a cycle, of the selected shards, even if it has passed
              --conformance=FILE,...
                             Record the JUnit reports of upstream's conformance suite, which you have
                             run on a build of these sources. Give them in the order of their runs

            The exit code is 0 if the selected shards have passed, 1 if one has failed,
            2 for an error in the arguments or the checkout, and 3 if some have not run yet.
            """;

    private static final Pattern OPTION =
            Pattern.compile("--(list|help|(record|conformance)=.+|(minutes|rotate)=\\d{1,9})");

    private final Path root;
    private final Map<String, String> options = new HashMap<>();
    private final List<String> patterns = new ArrayList<>();
    private final PrintStream out;
    private final ShardRecord record;
    private final ShardRunner runner;

    Qualification(Path root, List<String> arguments, PrintStream out) throws IOException {
        for (var argument : arguments) {
            if (OPTION.matcher(argument).matches()) {
                var name = argument.replaceFirst("=.*", "");
                if (options.put(name, argument.replaceFirst("[^=]*=?", "")) != null) {
                    throw new IllegalArgumentException(name + " is given twice\n" + USAGE);
                }
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException("invalid option " + argument + "\n" + USAGE);
            } else {
                patterns.add(argument);
            }
        }
        this.root = root;
        this.out = out;
        this.record =
                new ShardRecord(
                        Path.of(
                                        options.getOrDefault(
                                                "--record",
                                                root.resolve(ShardRecord.DEFAULT_FILE).toString()))
                                .toAbsolutePath()
                                .normalize());
        this.runner = new ShardRunner(root);
    }

    /**
     * @param args the checkout, then the arguments of the script
     */
    public static void main(String[] args) {
        try {
            var qualification =
                    new Qualification(
                            Path.of(args[0]), List.of(args).subList(1, args.length), System.out);
            Runtime.getRuntime().addShutdownHook(new Thread(qualification.runner::stop));
            System.exit(qualification.run());
        } catch (IllegalArgumentException | IOException e) {
            System.err.println(
                    "qualify: " + (e instanceof FileSystemException ? e : e.getMessage()));
            System.exit(2);
        } catch (InterruptedException stopped) {
            System.exit(3);
        }
    }

    /** Returns the exit code. */
    int run() throws IOException, InterruptedException {
        if (options.containsKey("--help")) {
            out.print(USAGE);
            return 0;
        }
        if (options.containsKey("--conformance")) {
            return recordConformance(options.getOrDefault("--conformance", ""));
        }
        var budget =
                Duration.ofMinutes(
                        Integer.parseInt(
                                options.getOrDefault(
                                        "--minutes", String.valueOf(Integer.MAX_VALUE))));
        var shards = options.containsKey("--rotate") ? rotate(select()) : select();
        var sources = SourceHash.of(root, record.file());
        if (!options.containsKey("--list")) {
            runPending(shards, sources, budget);
        }
        return report(shards, sources);
    }

    private int recordConformance(String files) throws IOException, InterruptedException {
        var runs = ConformanceRuns.read(Stream.of(files.split(",", -1)).map(Path::of).toList());
        var sources = SourceHash.of(root, record.file());
        record.add(runs.entry(sources, Instant.now()));
        return report(List.of(ConformanceRuns.SHARD), sources);
    }

    private List<Shard> select() throws IOException {
        var catalog = new TestCatalog(root);
        if (!catalog.problems().isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", catalog.problems()));
        }
        var all =
                new ArrayList<>(
                        Shard.plan(
                                Files.readAllLines(root.resolve("testing/shards.txt")),
                                catalog.classes()));
        all.add(ConformanceRuns.SHARD);
        var selected = new LinkedHashSet<Shard>();
        for (var pattern : patterns.isEmpty() ? List.of("**") : patterns) {
            var matching =
                    all.stream().filter(shard -> Shard.matches(pattern, shard.name())).toList();
            if (matching.isEmpty()) {
                throw new IllegalArgumentException("no shard matches " + pattern + ": see --list");
            }
            selected.addAll(matching);
        }
        return List.copyOf(selected);
    }

    private List<Shard> rotate(List<Shard> shards) {
        return List.of(
                shards.get(
                        Integer.parseInt(options.getOrDefault("--rotate", "0")) % shards.size()));
    }

    private Duration expectedTime(Shard shard) throws IOException {
        var history = record.history(shard);
        return qualifies(history)
                ? Duration.ofSeconds(history.getFirst().seconds())
                : ShardRunner.TIMEOUT;
    }

    private static boolean qualifies(List<Entry> history) {
        return !history.isEmpty() && history.getFirst().outcome().qualifies();
    }

    private void runPending(List<Shard> shards, SourceHash sources, Duration budget)
            throws IOException, InterruptedException {
        try (var lock =
                FileChannel.open(
                        root.resolve("target/qualify/lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("it already runs in this checkout");
            }
            Files.write(
                    record.file(),
                    new byte[0],
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND); // fails early
            var deadline = Instant.now().plus(budget);
            for (var shard : leastRecentFirst(shards)) {
                if (!shard.equals(ConformanceRuns.SHARD)
                        && (options.containsKey("--rotate")
                                || !qualifies(record.history(shard, sources)))
                        && Instant.now().plus(expectedTime(shard)).isBefore(deadline)) {
                    runShard(shard, sources);
                }
            }
        }
    }

    /** Runs with a time limit then reach every shard, although the sources change between them. */
    private List<Shard> leastRecentFirst(List<Shard> shards) throws IOException {
        var lastRuns = new HashMap<Shard, Instant>();
        for (var shard : shards) {
            record.history(shard).stream()
                    .findFirst()
                    .ifPresent(last -> lastRuns.put(shard, last.end()));
        }
        return shards.stream()
                .sorted(Comparator.comparing(shard -> lastRuns.getOrDefault(shard, Instant.MIN)))
                .toList();
    }

    private void runShard(Shard shard, SourceHash sources)
            throws IOException, InterruptedException {
        out.println(shard.name() + ": output in " + root.relativize(runner.log(shard.name())));
        if (!runner.prepare(shard)) {
            out.println(
                    "  not run, because the executable was not built: see "
                            + runner.log("executable"));
            return;
        }
        var start = Instant.now();
        var attempt = runner.attempt(shard, shard.classes());
        var skipped = new ArrayList<>(attempt.report().with(TestReport.Status.SKIPPED));
        record(shard, sources, start, attempt, skipped);
        if (!attempt.retry().isEmpty()) {
            attempt = runner.attempt(shard, attempt.retry());
            skipped.addAll(attempt.report().with(TestReport.Status.SKIPPED));
            record(shard, sources, start, attempt, skipped);
        }
    }

    private void record(
            Shard shard,
            SourceHash sources,
            Instant start,
            ShardRunner.Attempt attempt,
            List<TestReport.Result> skipped)
            throws IOException, InterruptedException {
        if (!SourceHash.of(root, record.file()).inputsOf(shard).equals(sources.inputsOf(shard))) {
            throw new IOException(
                    "the sources have changed during the run, so "
                            + shard.name()
                            + " has no result");
        }
        var earlierFailures =
                record.history(shard, sources).stream()
                        .filter(entry -> entry.outcome() == Outcome.FAILED)
                        .map(Entry::detail)
                        .distinct()
                        .toList();
        var outcome = Outcome.PASSED;
        var detail = List.of(attempt.report().summary());
        if (!attempt.failures().isEmpty()) {
            outcome = Outcome.FAILED;
            detail = attempt.failures();
        } else if (!skipped.isEmpty()) {
            outcome = Outcome.INCOMPLETE;
            detail = skipped.stream().map(each -> "skipped " + each.type()).distinct().toList();
        } else if (!earlierFailures.isEmpty()) {
            outcome = Outcome.FLAKY;
            detail = earlierFailures;
        }
        var end = Instant.now();
        var entry =
                new Entry(
                        shard.name(),
                        sources.inputsOf(shard),
                        outcome,
                        Duration.between(start, end).toSeconds(),
                        end,
                        String.join("; ", detail));
        record.add(entry);
        attempt.report().with(TestReport.Status.FAILED).forEach(out::println);
        out.printf("  %s after %d s: %s%n", outcome, entry.seconds(), entry.detail());
    }

    private int report(List<Shard> shards, SourceHash sources) throws IOException {
        var outcomes = new ArrayList<Outcome>();
        for (var shard : shards) {
            var last = record.history(shard, sources).stream().findFirst();
            last.map(Entry::outcome).ifPresent(outcomes::add);
            out.printf(
                    "%-50s %s%n",
                    shard.name(),
                    last.map(entry -> entry.outcome() + ": " + entry.detail()).orElse("not run"));
        }
        long qualified = outcomes.stream().filter(Outcome::qualifies).count();
        out.printf(
                "%d of %d shards have passed on the sources %s.%n",
                qualified, shards.size(), sources.code());
        if (outcomes.contains(Outcome.FAILED)) {
            return 1;
        }
        return qualified == shards.size() ? 0 : 3;
    }
}
