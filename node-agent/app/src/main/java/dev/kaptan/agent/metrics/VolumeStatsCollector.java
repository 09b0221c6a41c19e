package dev.kaptan.agent.metrics;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.agent.stats.VolumeStatsCache;
import dev.kaptan.agent.stats.VolumeStatsCache.PvcStats;
import dev.kaptan.plugin.cache.ObjectKey;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Exports the kubelet's {@code kubelet_volume_stats_*} metrics. Uses the Prometheus client
 * directly, because Micrometer's gauges do not appear and disappear with their volumes.
 */
public final class VolumeStatsCollector implements MultiCollector {

    /** The definition of one {@code kubelet_volume_stats_*} gauge. */
    private record VolumeGauge(
            String name, String help, Function<VolumeStats, @Nullable Long> of) {}

    private static final List<VolumeGauge> GAUGES =
            List.of(
                    new VolumeGauge(
                            "capacity_bytes",
                            "Capacity in bytes of the volume",
                            VolumeStats::capacityBytes),
                    new VolumeGauge(
                            "available_bytes",
                            "Number of available bytes in the volume",
                            VolumeStats::availableBytes),
                    new VolumeGauge(
                            "used_bytes",
                            "Number of used bytes in the volume",
                            VolumeStats::usedBytes),
                    new VolumeGauge(
                            "inodes",
                            "Maximum number of inodes in the volume",
                            VolumeStats::inodes),
                    new VolumeGauge(
                            "inodes_free",
                            "Number of free inodes in the volume",
                            VolumeStats::inodesFree),
                    new VolumeGauge(
                            "inodes_used",
                            "Number of used inodes in the volume",
                            VolumeStats::inodesUsed));

    private final VolumeStatsCache claims;

    public VolumeStatsCollector(VolumeStatsCache claims) {
        this.claims = claims;
    }

    @Override
    public MetricSnapshots collect() {
        var each = new LinkedHashMap<ObjectKey, PvcStats>(); // several Pods may share a claim
        for (var pvcStats : claims.snapshot()) {
            each.putIfAbsent(new ObjectKey(pvcStats.namespace(), pvcStats.claim()), pvcStats);
        }
        var all = MetricSnapshots.builder();
        for (var volumeGauge : GAUGES) {
            var gauge = gauge(volumeGauge, each.values());
            if (!gauge.getDataPoints().isEmpty()) {
                all.metricSnapshot(gauge);
            }
        }
        return all.build();
    }

    private static GaugeSnapshot gauge(VolumeGauge volumeGauge, Collection<PvcStats> claims) {
        var gauge =
                GaugeSnapshot.builder()
                        .name("kubelet_volume_stats_" + volumeGauge.name())
                        .help(volumeGauge.help());
        for (var claim : claims) {
            var value = volumeGauge.of().apply(claim.stats());
            if (value != null) {
                gauge.dataPoint(
                        GaugeDataPointSnapshot.builder()
                                .labels(
                                        Labels.of(
                                                "namespace",
                                                claim.namespace(),
                                                "persistentvolumeclaim",
                                                claim.claim()))
                                .value(value)
                                .build());
            }
        }
        return gauge.build();
    }

    /** Renders an entry of a Pod's {@code volume} list in {@code /stats/summary}. */
    public static Map<String, Object> summary(PvcStats claim) {
        var shown = new LinkedHashMap<String, Object>();
        var stats = claim.stats();
        shown.put("time", claim.time().toString());
        put(shown, "availableBytes", stats.availableBytes());
        put(shown, "capacityBytes", stats.capacityBytes());
        put(shown, "usedBytes", stats.usedBytes());
        put(shown, "inodesFree", stats.inodesFree());
        put(shown, "inodes", stats.inodes());
        put(shown, "inodesUsed", stats.inodesUsed());
        shown.put("name", claim.volume());
        shown.put("pvcRef", Map.of("name", claim.claim(), "namespace", claim.namespace()));
        return shown;
    }

    private static void put(Map<String, Object> shown, String name, @Nullable Long value) {
        if (value != null) {
            shown.put(name, value);
        }
    }
}
