package dev.kaptan.exploration.run;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * A sequence of steps on a new cluster: those of another scenario, and then one more. The cluster
 * settles after each step. Faults are injected in the last one.
 *
 * @param name identifies the scenario among those of an exploration
 * @param goal what a correct operator achieves after the last step
 */
public record Scenario(@Nullable Scenario previous, String name, Action action, Goal goal) {

    /** What the user does in one step. */
    @FunctionalInterface
    public interface Action {
        void perform(SupervisedRun run) throws InterruptedException;
    }

    /** Returns a scenario whose only step starts the operator, and then performs an action. */
    public static Scenario starting(String name, Action action) {
        return new Scenario(
                null,
                name,
                run -> {
                    run.startOperator();
                    action.perform(run);
                },
                Goal.NONE);
    }

    /** Returns this scenario with a further step. */
    public Scenario then(String step, Action next, Goal expected) {
        return new Scenario(this, step, next, expected);
    }

    /** Returns the scenarios that end at the earlier steps, the shortest first. */
    List<Scenario> prefixes() {
        return previous == null
                ? List.of()
                : Stream.concat(previous.prefixes().stream(), Stream.of(previous)).toList();
    }
}
