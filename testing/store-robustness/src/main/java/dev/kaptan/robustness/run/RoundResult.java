package dev.kaptan.robustness.run;

import dev.kaptan.robustness.check.CheckResult;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.nemesis.Fault;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * The results of a round.
 *
 * @param stuck components that did not recover in time
 */
record RoundResult(
        OperationHistory history, CheckResult checkResult, List<Fault> faults, List<String> stuck) {

    private static final double NANOS = 1e9;

    RoundResult {
        faults = List.copyOf(faults);
        stuck = List.copyOf(stuck);
    }

    boolean isClean() {
        return checkResult.isClean() && stuck.isEmpty();
    }

    String summary() {
        return "%d calls (%d succeeded, %d rejected, %d lost of which %d took effect), %d watches with %d messages, up to revision %d, longest without a write %.1f s: %s"
                .formatted(
                        history.calls().size(),
                        succeeded(),
                        rejected(),
                        lost(),
                        checkResult.recovered(),
                        history.watches().size(),
                        messages(),
                        history.lastRevision(),
                        secondsWithoutWrite(),
                        isClean() ? "clean" : "NOT CLEAN");
    }

    long succeeded() {
        return count(CallOutcome.Succeeded.class);
    }

    long rejected() {
        return count(CallOutcome.Rejected.class);
    }

    long lost() {
        return count(CallOutcome.Unknown.class);
    }

    int messages() {
        return history.watches().stream().mapToInt(watch -> watch.deliveries().size()).sum();
    }

    private long count(Class<? extends CallOutcome> kind) {
        return history.calls().stream().filter(call -> kind.isInstance(call.outcome())).count();
    }

    double secondsWithoutWrite() {
        var ends =
                history.calls().stream()
                        .filter(RoundResult::isWrite)
                        .mapToLong(RecordedCall::end)
                        .sorted()
                        .toArray();
        long longest = 0;
        for (int i = 1; i < ends.length; i++) {
            longest = Math.max(longest, ends[i] - ends[i - 1]);
        }
        return longest / NANOS;
    }

    private static boolean isWrite(RecordedCall call) {
        return call.outcome() instanceof CallOutcome.Succeeded(long revision, var response)
                && response.changedKeys();
    }

    /** Writes a human-readable report. */
    void writeTo(Path file) throws IOException {
        try (var out = new PrintWriter(Files.newBufferedWriter(file))) {
            checkResult.violations().forEach(out::println);
            stuck.forEach(out::println);
            out.println("before: " + history.before());
            history.calls().stream()
                    .sorted(Comparator.comparingLong(RecordedCall::start))
                    .forEach(out::println);
            for (var watch : history.watches()) {
                out.println(watch);
                watch.deliveries().forEach(delivery -> out.println("  " + delivery));
            }
        }
    }
}
