package dev.kaptan.exploration.judge;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * A sequence of steps on a new cluster: those of another scenario, and then one more. The cluster
 * settles after each step. Faults are injected in the last one.
 *
 * @param name that of the last step, for messages and the IDs of checks
 */
public record Scenario(@Nullable Scenario previous, String name, Step step) {
    public static Scenario starting(Step.Start start) {
        return new Scenario(null, "start", start);
    }

    /** Returns this scenario with a further step. */
    public Scenario then(String stepName, Step next) {
        return new Scenario(this, stepName, next);
    }

    /** Returns the scenarios that end at the earlier steps, the shortest first. */
    public List<Scenario> prefixes() {
        return previous == null
                ? List.of()
                : Stream.concat(previous.prefixes().stream(), Stream.of(previous)).toList();
    }
}
