package dev.kaptan.agent.stats;

import dev.kaptan.client.volume.PodVolumeClaims;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Caches the usage of the PersistentVolumeClaims of this node's Pods. A read returns the cached
 * values and refreshes those older than a minute. If a measurement hangs, no other is started for
 * that volume, and its stats eventually expire.
 */
public final class VolumeStatsCache {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeStatsCache.class);

    /** The kubelet's {@code volumeStatsAggPeriod}. */
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** Measures a volume, which may block indefinitely; returns null if its type has no stats. */
    public interface VolumeStatsProvider {
        @Nullable VolumeStats of(Pod pod, Volume volume) throws IOException;
    }

    /**
     * The usage of a claim as mounted by one Pod.
     *
     * @param volume the Pod's name for the volume
     * @param time when it was measured
     */
    public record PvcStats(
            String podUid,
            String namespace,
            String claim,
            String volume,
            Instant time,
            VolumeStats stats) {}

    private record PodVolumeKey(String podUid, String volume) {}

    /** The state of one volume; at most one measurement runs at a time. */
    private static final class CacheEntry {
        @Nullable PvcStats last;
        @Nullable Instant lastStarted;
        boolean inProgress;
    }

    private final Supplier<? extends Collection<Pod>> pods;
    private final VolumeStatsProvider statsProvider;
    private final Executor threads;
    private final InstantSource clock;
    private final Map<PodVolumeKey, CacheEntry> entries = new ConcurrentHashMap<>();

    /**
     * @param pods the Pods of this node
     * @param threads runs the measurements; a hanging volume may block a thread indefinitely
     */
    public VolumeStatsCache(
            Supplier<? extends Collection<Pod>> pods,
            VolumeStatsProvider statsProvider,
            Executor threads,
            InstantSource clock) {
        this.pods = pods;
        this.statsProvider = statsProvider;
        this.threads = threads;
        this.clock = clock;
    }

    /** Returns the cached stats without waiting for a measurement. */
    public List<PvcStats> snapshot() {
        var now = clock.instant();
        var current = new HashMap<PodVolumeKey, CacheEntry>();
        for (var pod : pods.get()) {
            for (var volume : pod.getSpec().getVolumes()) {
                var claim = PodVolumeClaims.name(pod, volume);
                if (claim != null) {
                    var key = new PodVolumeKey(pod.getMetadata().getUid(), volume.getName());
                    var entry = entries.computeIfAbsent(key, absent -> new CacheEntry());
                    current.put(key, entry);
                    refreshIfDue(entry, pod, volume, claim, now);
                }
            }
        }
        entries.keySet().retainAll(current.keySet());
        return current.values().stream()
                .map(entry -> unexpired(entry, now))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable PvcStats unexpired(CacheEntry entry, Instant now) {
        synchronized (entry) {
            var last = entry.last;
            return last == null || last.time().plus(MAX_AGE).isBefore(now) ? null : last;
        }
    }

    private void refreshIfDue(CacheEntry entry, Pod pod, Volume volume, String claim, Instant now) {
        synchronized (entry) {
            if (entry.inProgress
                    || entry.lastStarted != null
                            && now.isBefore(entry.lastStarted.plus(REFRESH_INTERVAL))) {
                return;
            }
            entry.inProgress = true;
            entry.lastStarted = now;
        }
        threads.execute(() -> measure(entry, pod, volume, claim));
    }

    private void measure(CacheEntry entry, Pod pod, Volume volume, String claim) {
        @Nullable VolumeStats stats = null;
        try {
            stats = statsProvider.of(pod, volume);
        } catch (IOException | RuntimeException failure) {
            LOG.debug("Failed to measure claim {}: {}", claim, failure.toString());
        }
        synchronized (entry) {
            entry.inProgress = false;
            if (stats != null) {
                var meta = pod.getMetadata();
                entry.last =
                        new PvcStats(
                                meta.getUid(),
                                meta.getNamespace(),
                                claim,
                                volume.getName(),
                                clock.instant(),
                                stats);
            }
        }
    }
}
