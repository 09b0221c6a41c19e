package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * How the operator handles the samples or the test without a fault. All checks compare with it.
 *
 * @param wrote whether there is a write at which a fault could be injected
 * @param status a line for each sample
 * @param problems the signs that the operator is stuck; if there are any, no check passes
 * @param unusableSamples the reason for each sample that is rejected or stuck, if others are not
 */
public record FirstRun(
        RunResult run,
        boolean wrote,
        List<String> status,
        List<String> problems,
        Map<Manifest, String> unusableSamples) {

    /**
     * Returns the kinds for want of which the operator does not work, as far as its output says.
     */
    public List<MissingKind> missingKinds() {
        var failure = run.failure();
        boolean gaveUp =
                failure == null
                        ? !wrote
                        : failure.reason() == RunFailure.Reason.EXITS
                                || failure.reason() == RunFailure.Reason.DOES_NOT_START;
        return MissingKind.in(run.trace().diagnostics(), gaveUp);
    }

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
