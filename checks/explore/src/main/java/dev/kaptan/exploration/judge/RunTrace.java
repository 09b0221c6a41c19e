package dev.kaptan.exploration.judge;

import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What has happened in a run.
 *
 * @param lastStep the end of the timeline, from the last step on
 * @param points the faults that apply to the last step
 * @param acceptedEdits the IDs that have passed a {@link Step.DryRun}
 * @param requests those of the operator
 * @param denials the messages of RBAC by the permission that the operator lacks
 * @param diagnostics what helps to understand the run, such as the operator's last output
 */
public record RunTrace(
        List<TimelineEntry> timeline,
        List<TimelineEntry> lastStep,
        List<Fault> points,
        Set<String> acceptedEdits,
        Set<RequestInfo> requests,
        Map<String, String> denials,
        String diagnostics) {

    /** Returns the longest pause between two writes of the last step that repeat no earlier one. */
    Duration longestPause() {
        var writes = NewWrites.among(lastStep);
        return IntStream.range(1, writes.size())
                .mapToObj(i -> Duration.between(writes.get(i - 1).time(), writes.get(i).time()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    List<TimelineEntry> beforeFault() {
        return timeline.stream()
                .takeWhile(each ->
                        !(each instanceof TimelineEntry.Note note
                                && note.action().startsWith(Fault.NOTE)))
                .toList();
    }
}
