package dev.kaptan.api.engine.server.metrics;

import dev.kaptan.api.engine.endpoints.output.AcceptClause;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Serves metrics as protobuf, with the request durations as a native histogram as well (KEP-5808).
 * Micrometer has only classic ones, so this one replaces its timer in that format.
 */
public final class NativeHistograms {

    private static final String MESSAGE = "proto=io.prometheus.client.MetricFamily";
    private static final String TYPE =
            "application/vnd.google.protobuf; " + MESSAGE + "; encoding=delimited";
    private static final String NAME = "apiserver_request_duration_seconds";

    /** Upstream's resolution, in which a bucket is at most 1.1 times as wide as the one before. */
    private static final int SCHEMA = 3;

    private final Histogram durations;
    private final PrometheusMeterRegistry output =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /** Needs {@code prometheus-metrics-exposition-formats} on the class path. */
    public NativeHistograms(PrometheusMeterRegistry meters) {
        durations =
                Histogram.builder()
                        .name(NAME)
                        .help(RequestMetrics.DURATION_HELP)
                        .labelNames(RequestMetrics.labelNames())
                        .classicUpperBounds(
                                Stream.of(RequestMetrics.BUCKETS)
                                        .mapToDouble(NativeHistograms::seconds)
                                        .toArray())
                        .nativeInitialSchema(SCHEMA)
                        .withoutExemplars()
                        .build();
        MultiCollector all =
                () -> {
                    var snapshots = MetricSnapshots.builder().metricSnapshot(durations.collect());
                    meters.getPrometheusRegistry().scrape().stream()
                            .filter(each -> !each.getMetadata().getPrometheusName().equals(NAME))
                            .forEach(snapshots::metricSnapshot);
                    return snapshots.build();
                };
        output.getPrometheusRegistry().register(all);
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    DistributionDataPoint durationsOf(Tags tags) {
        return durations.labelValues(tags.stream().map(Tag::getValue).toArray(String[]::new));
    }

    static boolean isAccepted(String accept) {
        return AcceptClause.byPreference(accept).stream()
                .findFirst()
                .filter(first ->
                        first.type().equals("application/vnd.google.protobuf")
                                && accept.contains(MESSAGE))
                .isPresent();
    }

    ApiResponse.Document scrape() {
        var out = new ByteArrayOutputStream();
        try {
            output.scrape(out, TYPE);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new ApiResponse.Document(
                200, TYPE, ApiResponse.Content.of(out.toByteArray()), List.of(), Map.of());
    }
}
