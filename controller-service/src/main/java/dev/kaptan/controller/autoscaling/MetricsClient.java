package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** The port to the three metrics APIs. Values are in thousandths. Calls block. */
interface MetricsClient {

    /**
     * CPU or memory by name of the Pod.
     *
     * @param container that alone counts; null for all of a Pod
     */
    Map<String, PodMetric> ofPods(
            String namespace, String selector, String resource, @Nullable String container)
            throws MetricException;

    /** A custom metric by name of the Pod. */
    Map<String, PodMetric> customOfPods(
            String namespace, String selector, String metric, @Nullable LabelSelector which)
            throws MetricException;

    /** A custom metric of any other object. */
    long ofObject(
            String namespace,
            CrossVersionObjectReference object,
            String metric,
            @Nullable LabelSelector which)
            throws MetricException;

    /** All series of a metric from outside of the cluster. */
    List<Long> external(String namespace, String metric, @Nullable LabelSelector which)
            throws MetricException;
}
