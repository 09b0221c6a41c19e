package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelRequest;

/**
 * One call of one client.
 *
 * @param client name of the client, for reports
 * @param member name of the called member, for reports
 * @param start nanoseconds on the clock that all calls and deliveries of a history share
 * @param end likewise; meaningless for a call without an answer
 */
public record RecordedCall(
        String client, String member, ModelRequest request, long start, long end, CallOutcome outcome) {

    @Override
    public String toString() {
        return "%s at %s [%.3f-%.3f s]: %s -> %s"
                .formatted(client, member, start / 1e9, end / 1e9, request, outcome);
    }
}
