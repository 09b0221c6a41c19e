package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * A blocking client for the resource, custom and external metrics APIs. Values are in milli-units.
 */
interface MetricsClient {

    /**
     * Returns CPU or memory usage by Pod name.
     *
     * @param container the only container to count; null for the whole Pod
     */
    Map<String, PodMetric> resourceMetric(
            String namespace, String selector, String resource, @Nullable String container)
            throws MetricException;

    /** Returns a custom metric by Pod name. */
    Map<String, PodMetric> podsMetric(
            String namespace,
            String selector,
            String metric,
            @Nullable LabelSelector metricSelector)
            throws MetricException;

    /** Returns a custom metric that describes one object. */
    long objectMetric(
            String namespace,
            CrossVersionObjectReference object,
            String metric,
            @Nullable LabelSelector metricSelector)
            throws MetricException;

    /** Returns all series of an external metric. */
    List<Long> externalMetric(
            String namespace, String metric, @Nullable LabelSelector metricSelector)
            throws MetricException;
}
