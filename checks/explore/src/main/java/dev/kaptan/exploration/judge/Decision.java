package dev.kaptan.exploration.judge;

/** What the runs so far allow the judge to say. */
public sealed interface Decision<T> {
    record Decided<T>(T value) implements Decision<T> {}

    /** The judge must be evaluated again after this run. */
    record RunFirst<T>(RunPlan plan) implements Decision<T> {}
}
