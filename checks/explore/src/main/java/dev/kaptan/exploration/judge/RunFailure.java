package dev.kaptan.exploration.judge;

import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/** Ends a run before it has a final state. */
public final class RunFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why a run ended. */
    public enum Reason {
        DOES_NOT_START,
        EXITS,
        FLOODS,
        NEVER_SETTLES,
        /** The API server has rejected a request of the scenario. */
        REJECTED,
        TEST_FAILS,
        /** An earlier step of the scenario fails, or does not end as it does in other runs. */
        DIVERGES;

        /** Returns whether the run says nothing about the operator's behavior in its last step. */
        public boolean isInconclusive() {
            return this == REJECTED || this == DIVERGES;
        }
    }

    private final Reason reason;
    private final transient Map<Manifest, String> rejected;

    public RunFailure(Reason reason, String message) {
        this(reason, message, null);
    }

    public RunFailure(Reason reason, String message, @Nullable Throwable cause) {
        this(reason, message, cause, Map.of());
    }

    private RunFailure(
            Reason reason,
            String message,
            @Nullable Throwable cause,
            Map<Manifest, String> rejected) {
        super(message, cause);
        this.reason = reason;
        this.rejected = rejected;
    }

    /** Returns the failure of a step in which the API server has rejected at least one manifest. */
    public static RunFailure rejecting(Map<Manifest, ? extends RuntimeException> errors) {
        var messages = new LinkedHashMap<Manifest, String>();
        errors.forEach((manifest, error) ->
                messages.put(manifest, manifest.source() + ": " + error.getMessage()));
        return new RunFailure(
                Reason.REJECTED,
                String.join("\n", messages.values()),
                errors.values().iterator().next(),
                messages);
    }

    /** Returns the error for each manifest that the API server has rejected. */
    public Map<Manifest, String> rejected() {
        return rejected;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the failure itself, or one for the rejection of a user's request. */
    public static RunFailure of(RuntimeException thrown) {
        return thrown instanceof RunFailure failure
                ? failure
                : new RunFailure(
                        Reason.REJECTED,
                        "The API server rejected the user's request: " + thrown.getMessage(),
                        thrown);
    }

    public static RunFailure ofTest(Throwable thrown) {
        return thrown instanceof RunFailure failure
                ? failure
                : new RunFailure(
                        Reason.TEST_FAILS,
                        thrown instanceof AssertionError
                                ? String.valueOf(thrown.getMessage())
                                : "The test failed: " + thrown,
                        thrown);
    }
}
