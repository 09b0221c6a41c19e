package dev.kaptan.robustness.run;

import dev.kaptan.robustness.nemesis.Fault;

import java.lang.management.ManagementFactory;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.Map;

/** Aggregated statistics of a robustness run. */
public final class RunTotals {

    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private final DoubleSummaryStatistics loads = new DoubleSummaryStatistics();
    private long rounds;
    private long calls;
    private long succeeded;
    private long rejected;
    private long lost;
    private long recovered;
    private long messages;
    private long revision;
    private double longestWithoutWrite;

    /** Returns the host's one-minute load average. */
    static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    void add(RoundResult roundResult, double load) {
        rounds++;
        loads.accept(load);
        calls += roundResult.history().calls().size();
        succeeded += roundResult.succeeded();
        rejected += roundResult.rejected();
        lost += roundResult.lost();
        recovered += roundResult.checkResult().recovered();
        messages += roundResult.messages();
        revision = roundResult.history().lastRevision();
        longestWithoutWrite = Math.max(longestWithoutWrite, roundResult.secondsWithoutWrite());
        roundResult.faults().forEach(fault -> faults.merge(fault, 1, Integer::sum));
    }

    @Override
    public String toString() {
        if (rounds == 0) {
            return "0 rounds";
        }
        return "%d rounds, %d calls (%d succeeded, %d rejected, %d lost of which %d took effect), %d watch messages, up to revision %d, longest without a write %.1f s, load %.1f to %.1f, mean %.1f; %d faults: %s"
                .formatted(
                        rounds,
                        calls,
                        succeeded,
                        rejected,
                        lost,
                        recovered,
                        messages,
                        revision,
                        longestWithoutWrite,
                        loads.getMin(),
                        loads.getMax(),
                        loads.getAverage(),
                        faults.values().stream().mapToInt(each -> each).sum(),
                        faults);
    }
}
