package dev.kaptan.exploration.judge;

/** The outcome of injecting one fault. */
public sealed interface Verdict {
    record Survived() implements Verdict {}

    /** The request of the fault did not occur in this run. */
    record NotInjected() implements Verdict {}

    /** The run had a problem, but so has a run without a fault. */
    record FailsWithoutFault() implements Verdict {}

    /** The run had a problem that began before the fault, and that no other run has shown. */
    record Race(Problem problem) implements Verdict {}

    /** Two further runs have not confirmed the problem of the first. */
    record NotReproduced(Problem problem) implements Verdict {}

    /** Two runs with the fault had a problem that no run without it has shown. */
    record Failed(Problem problem) implements Verdict {}
}
