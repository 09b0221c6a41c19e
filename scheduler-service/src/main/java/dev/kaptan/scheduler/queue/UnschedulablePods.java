package dev.kaptan.scheduler.queue;

import dev.kaptan.plugin.scheduler.ClusterEvent;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Unschedulable Pods, grouped by the events that requeue them, so that an event scans a few groups
 * instead of every Pod.
 */
final class UnschedulablePods {

    private final Map<String, Entry> oldestFirst = new LinkedHashMap<>();
    private final Map<Set<ClusterEvent>, Set<String>> byEvents = new HashMap<>();

    void put(QueuedPod pod, Set<ClusterEvent> requeueOn) {
        oldestFirst.put(pod.pod().uid(), new Entry(pod, requeueOn));
        byEvents.computeIfAbsent(requeueOn, unseen -> new HashSet<>()).add(pod.pod().uid());
    }

    @Nullable QueuedPod remove(String uid) {
        @Nullable Entry entry = oldestFirst.remove(uid);
        if (entry == null) {
            return null;
        }
        byEvents.computeIfPresent(
                entry.requeueOn(),
                (help, uids) -> {
                    uids.remove(uid);
                    return uids.isEmpty() ? null : uids;
                });
        return entry.pod();
    }

    void refresh(String uid, QueuedPod newer) {
        oldestFirst.computeIfPresent(uid, (same, entry) -> new Entry(newer, entry.requeueOn()));
    }

    @Nullable QueuedPod get(String uid) {
        @Nullable Entry entry = oldestFirst.get(uid);
        return entry == null ? null : entry.pod();
    }

    /** Removes and returns the Pods that wait for this event. */
    List<QueuedPod> removeWaitingFor(ClusterEvent event) {
        var helped = new ArrayList<String>();
        byEvents.forEach((help, uids) -> {
            if (help.contains(event)) {
                helped.addAll(uids);
            }
        });
        var taken = new ArrayList<QueuedPod>(helped.size());
        for (String uid : helped) {
            @Nullable QueuedPod pod = remove(uid);
            if (pod != null) {
                taken.add(pod);
            }
        }
        return taken;
    }

    @Nullable QueuedPod oldest() {
        return oldestFirst.isEmpty() ? null : oldestFirst.values().iterator().next().pod();
    }

    int size() {
        return oldestFirst.size();
    }

    private record Entry(QueuedPod pod, Set<ClusterEvent> requeueOn) {}
}
