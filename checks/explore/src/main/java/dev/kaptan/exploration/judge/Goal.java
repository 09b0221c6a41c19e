package dev.kaptan.exploration.judge;

import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;

import java.util.List;
import java.util.function.Predicate;

/** What a state must be like. */
@FunctionalInterface
public interface Goal {

    /** Accepts any state. */
    Goal NONE = state -> List.of();

    /** Returns what is wrong with a state, or nothing. */
    List<Difference> unmetBy(FinalState state);

    /** Returns this goal with only some of its differences. */
    default Goal only(Predicate<Difference> relevant) {
        return state -> unmetBy(state).stream().filter(relevant).toList();
    }

    /** Returns a goal that either one meets. It reports the differences from the closer one. */
    default Goal or(Goal other) {
        return state -> {
            var own = unmetBy(state);
            var others = own.isEmpty() ? own : other.unmetBy(state);
            return others.size() < own.size() ? others : own;
        };
    }
}
