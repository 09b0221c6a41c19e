package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunResult;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * How the operator handles the samples or the test without a fault. All checks compare with it.
 *
 * @param wrote whether there is a write at which a fault could be injected
 * @param status a line for each sample
 * @param problems the signs that the operator is stuck; if there are any, no check passes
 */
public record FirstRun(RunResult run, boolean wrote, List<String> status, List<String> problems) {

    /** Returns why no check can say anything about the operator, or null. */
    public @Nullable String whyUnexplorable() {
        var failure = run.failure();
        if (failure != null) {
            return failure.reason() == RunFailure.Reason.NEVER_SETTLES
                    ? null
                    : failure.getMessage();
        }
        return wrote
                ? null
                : "The operator changed nothing. It may hang, watch another namespace, or need"
                        + " further objects.";
    }
}
