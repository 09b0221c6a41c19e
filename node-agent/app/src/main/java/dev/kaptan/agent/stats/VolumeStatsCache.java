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
 * Remembers how full the claims of this node's Pods are. Whoever asks gets what is known, and has
 * what is older than a minute measured anew. A volume that does not answer is not asked again
 * before it does, and has no figures after a while.
 */
public final class VolumeStatsCache {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeStatsCache.class);

    /** The kubelet's {@code volumeStatsAggPeriod}. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    private static final Duration KEPT = Duration.ofMinutes(5);

    /** Measures a volume, which may take for ever; null where its type has no figures. */
    public interface VolumeStatsProvider {
        @Nullable VolumeStats of(Pod pod, Volume volume) throws IOException;
    }

    /**
     * A claim as one Pod uses it.
     *
     * @param volume what the Pod calls it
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

    /** One at a time for each volume. */
    private static final class CacheEntry {
        @Nullable PvcStats last;
        @Nullable Instant asked;
        boolean underWay;
    }

    private final Supplier<? extends Collection<Pod>> pods;
    private final VolumeStatsProvider measure;
    private final Executor threads;
    private final InstantSource clock;
    private final Map<PodVolumeKey, CacheEntry> entries = new ConcurrentHashMap<>();

    /**
     * @param pods of this node
     * @param threads each may be held for ever by a volume that does not answer
     */
    public VolumeStatsCache(
            Supplier<? extends Collection<Pod>> pods,
            VolumeStatsProvider measure,
            Executor threads,
            InstantSource clock) {
        this.pods = pods;
        this.measure = measure;
        this.threads = threads;
        this.clock = clock;
    }

    /** What is known now. Never waits for a measurement. */
    public List<PvcStats> look() {
        var now = clock.instant();
        var current = new HashMap<PodVolumeKey, CacheEntry>();
        for (var pod : pods.get()) {
            for (var volume : pod.getSpec().getVolumes()) {
                var claim = PodVolumeClaims.name(pod, volume);
                if (claim != null) {
                    var key = new PodVolumeKey(pod.getMetadata().getUid(), volume.getName());
                    var entry = entries.computeIfAbsent(key, absent -> new CacheEntry());
                    current.put(key, entry);
                    renew(entry, pod, volume, claim, now);
                }
            }
        }
        entries.keySet().retainAll(current.keySet());
        return current.values().stream()
                .map(entry -> known(entry, now))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable PvcStats known(CacheEntry entry, Instant now) {
        synchronized (entry) {
            var last = entry.last;
            return last == null || last.time().plus(KEPT).isBefore(now) ? null : last;
        }
    }

    private void renew(CacheEntry entry, Pod pod, Volume volume, String claim, Instant now) {
        synchronized (entry) {
            if (entry.underWay || entry.asked != null && now.isBefore(entry.asked.plus(FRESH))) {
                return;
            }
            entry.underWay = true;
            entry.asked = now;
        }
        threads.execute(() -> measure(entry, pod, volume, claim));
    }

    private void measure(CacheEntry entry, Pod pod, Volume volume, String claim) {
        @Nullable VolumeStats stats = null;
        try {
            stats = measure.of(pod, volume);
        } catch (IOException | RuntimeException failure) {
            LOG.debug("claim {} is not measured: {}", claim, failure.toString());
        }
        synchronized (entry) {
            entry.underWay = false;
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
