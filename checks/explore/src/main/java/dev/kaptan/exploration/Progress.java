package dev.kaptan.exploration;

import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.CheckResult;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/** Is told how far an exploration has come, on the thread that runs it. */
public interface Progress {
    /**
     * The first run is repeated in other surroundings.
     *
     * @param assumptions a sentence for each thing that the cluster now has
     * @param leftOut the reason for each sample that is given up
     */
    void startsAgain(List<String> assumptions, List<String> leftOut);

    /**
     * @param jobs how many runs will take place at once
     */
    void firstRun(FirstRun run, int jobs);

    /**
     * @param remaining the checks that are known so far and have not ended
     * @param estimate how long they will take; null while some are unknown
     */
    void checked(CheckResult result, int remaining, @Nullable Duration estimate);

    /** Receives the properties that have checks, in their order. */
    void finished(Property property, List<CheckResult> results);
}
