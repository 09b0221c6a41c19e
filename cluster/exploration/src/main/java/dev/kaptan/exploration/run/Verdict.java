package dev.kaptan.exploration.run;

/** The outcome of injecting one fault. */
public sealed interface Verdict {

    record Survived() implements Verdict {}

    /** The write of the fault did not occur in this run. */
    record NotInjected() implements Verdict {}

    /** The run had a problem, but so has a run without a fault, which this one describes. */
    record FailsWithoutFault(Problem problem) implements Verdict {}

    /**
     * The run had a problem that no run without the fault has shown.
     *
     * @param reproduced whether a second run with a fault had it too
     */
    record Failed(Problem problem, boolean reproduced) implements Verdict {}
}
