package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelRequest;

/**
 * One call by one client.
 *
 * @param client the client's name, for reports
 * @param member the called member's name, for reports
 * @param start the start time in nanoseconds, on the clock that the whole history shares
 * @param end the end time on the same clock; meaningless for a call without a response
 */
public record RecordedCall(
        String client,
        String member,
        ModelRequest request,
        long start,
        long end,
        CallOutcome outcome) {

    @Override
    public String toString() {
        return "%s at %s [%.3f-%.3f s]: %s -> %s"
                .formatted(client, member, start / 1e9, end / 1e9, request, outcome);
    }
}
