package dev.kaptan.controller.autoscaling;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The list responses of the resource, custom and external metrics APIs, with only the fields that
 * the autoscaler reads.
 */
final class MetricsApiResponses {
    private MetricsApiResponses() {}

    /** {@code metrics.k8s.io} PodMetricsList. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record PodList(@Nullable List<PodUsage> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record PodUsage(
            Metadata metadata, String timestamp, String window, List<ContainerUsage> containers) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Metadata(String name) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerUsage(String name, Map<String, Quantity> usage) {}

    /** The value list of {@code custom.metrics.k8s.io} and of {@code external.metrics.k8s.io}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ValueList(@Nullable List<Value> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Value(
            @Nullable Metadata describedObject,
            @Nullable String timestamp,
            @Nullable Long windowSeconds,
            Quantity value) {}
}
