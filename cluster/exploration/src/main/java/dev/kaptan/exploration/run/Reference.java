package dev.kaptan.exploration.run;

import java.util.ArrayList;
import java.util.List;

/** The runs of one scenario without a fault. */
final class Reference {

    final List<RunResult> runs = new ArrayList<>();

    /**
     * The runs whose state did not change for a whole timeout. Any other run may have ended before
     * a timer of the operator.
     */
    final List<RunResult> observed = new ArrayList<>();

    /** Returns the runs whose states are correct by definition. */
    List<RunResult> accepted() {
        return observed.isEmpty() ? runs.subList(0, 1) : observed;
    }

    RunResult first() {
        return accepted().getFirst();
    }
}
