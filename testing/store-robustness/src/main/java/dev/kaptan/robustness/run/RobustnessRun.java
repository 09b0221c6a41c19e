package dev.kaptan.robustness.run;

import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.nemesis.Fault;
import dev.kaptan.robustness.traffic.HistoryRecorder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Runs rounds on one cluster. Each round starts from the verified state of the previous one. */
public final class RobustnessRun {

    /** The number of rounds after which an unanswered call is assumed never to take effect. */
    private static final int MAX_PENDING_ROUNDS = 2;

    private final ProcessCluster cluster;
    private final LoadProfile load;
    private final Set<Fault> faults;
    private final long seed;
    private final Path directory;
    private final Consumer<String> report;
    private final long origin = System.nanoTime();
    private final List<List<RecordedCall>> pending = new ArrayList<>();
    private final RunTotals totals = new RunTotals();
    private ModelState state = ModelState.initial();
    private int rounds;

    /** Creates a run. If a round fails, its history is written to {@code directory}. */
    public RobustnessRun(
            ProcessCluster cluster,
            LoadProfile load,
            Set<Fault> faults,
            long seed,
            Path directory,
            Consumer<String> report) {
        this.cluster = cluster;
        this.load = load;
        this.faults = Set.copyOf(faults);
        this.seed = seed;
        this.directory = directory;
        this.report = report;
    }

    /**
     * Runs one round.
     *
     * @return the violations; empty for a clean round
     */
    public List<String> round() throws IOException, InterruptedException {
        var name = "r" + rounds++;
        var recorder = new HistoryRecorder(origin, state.revision());
        var round = new RobustnessRound(cluster, load, recorder, name, seed + rounds);
        var carried = pending.stream().flatMap(List::stream).toList();
        var roundResult =
                round.run(state, carried, faults, text -> report.accept(name + " " + text));
        double loadAverage = RunTotals.load();
        report.accept("%s %s, load %.1f".formatted(name, roundResult.summary(), loadAverage));
        totals.add(roundResult, loadAverage);
        carryOver(roundResult);
        if (roundResult.isClean()) {
            return List.of();
        }
        var file = directory.resolve("history-" + name + ".txt");
        roundResult.writeTo(file);
        var problems = new ArrayList<String>();
        roundResult.checkResult().violations().forEach(each -> problems.add(each.toString()));
        problems.addAll(roundResult.stuck());
        problems.add("seed " + seed + ", round " + name + ", history in " + file);
        return problems;
    }

    public RunTotals totals() {
        return totals;
    }

    private void carryOver(RoundResult roundResult) {
        state = roundResult.checkResult().after();
        var still = Set.copyOf(roundResult.checkResult().pending());
        pending.replaceAll(calls -> calls.stream().filter(still::contains).toList());
        var earlier = Set.copyOf(roundResult.history().pending());
        pending.add(still.stream().filter(call -> !earlier.contains(call)).toList());
        if (pending.size() > MAX_PENDING_ROUNDS) {
            pending.removeFirst();
        }
    }
}
