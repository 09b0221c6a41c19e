package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.pods.SelectorFormat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ContainerResourceMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ExternalMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ObjectMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.PodsMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ResourceMetricSource;

import org.jspecify.annotations.Nullable;

/** Reads a metric of any type and converts it to a replica proposal. */
record MetricEvaluator(MetricsClient source, String namespace, ReplicaCalculator calculator) {

    ReplicaProposal propose(MetricSpec metric) {
        return switch (metric.getType()) {
            case "Resource" -> resource(metric.getResource());
            case "ContainerResource" -> containerResource(metric.getContainerResource());
            case "Pods" -> pods(metric.getPods());
            case "Object" -> object(metric.getObject());
            case "External" -> external(metric.getExternal());
            default ->
                    new ReplicaProposal.Failed(
                            "InvalidMetricSourceType",
                            "unknown metric source type \"" + metric.getType() + "\"",
                            "");
        };
    }

    private ReplicaProposal resource(ResourceMetricSource metric) {
        var name = metric.getName();
        try {
            var found = ofResource(name, null, metric.getTarget());
            return new ReplicaProposal.Replicas(
                    found.replicas(),
                    name + " resource" + suffix(metric.getTarget()),
                    status("Resource")
                            .withNewResource()
                            .withName(name)
                            .withCurrent(current(found, metric.getTarget()))
                            .endResource()
                            .build());
        } catch (MetricException failure) {
            return new ReplicaProposal.Failed(
                    "FailedGetResourceMetric",
                    failure.text(),
                    "failed to get " + name + " resource metric value: ");
        }
    }

    private ReplicaProposal containerResource(ContainerResourceMetricSource metric) {
        var name = metric.getName();
        try {
            var found = ofResource(name, metric.getContainer(), metric.getTarget());
            return new ReplicaProposal.Replicas(
                    found.replicas(),
                    name + " container resource" + suffix(metric.getTarget()),
                    status("ContainerResource")
                            .withNewContainerResource()
                            .withName(name)
                            .withContainer(metric.getContainer())
                            .withCurrent(current(found, metric.getTarget()))
                            .endContainerResource()
                            .build());
        } catch (MetricException failure) {
            return new ReplicaProposal.Failed(
                    "FailedGetContainerResourceMetric",
                    failure.text(),
                    "failed to get " + metric.getContainer() + " container metric value: ");
        }
    }

    private static String suffix(MetricTarget target) {
        return target.getAverageValue() == null ? " utilization (percentage of request)" : "";
    }

    private ReplicaRecommendation ofResource(
            String resource, @Nullable String container, MetricTarget target)
            throws MetricException {
        var desired = target.getAverageValue();
        try {
            var samples =
                    read(
                            "unable to get metrics for resource " + resource + ": ",
                            () ->
                                    source.resourceMetric(
                                            namespace,
                                            calculator.target().selector(),
                                            resource,
                                            container));
            if (desired != null) {
                return calculator.byAverage(
                        samples, MilliQuantities.milli(desired), resource.equals("cpu"));
            }
            if (target.getAverageUtilization() == null) {
                throw new MetricException(
                        "neither a utilization target nor a value target was set");
            }
            return calculator.byUtilization(
                    samples, target.getAverageUtilization(), resource, container);
        } catch (MetricException failure) {
            var what = desired == null ? "utilization" : "usage";
            throw new MetricException(
                    "failed to get %s %s: %s".formatted(resource, what, failure.text()), failure);
        }
    }

    private static MetricValueStatus current(ReplicaRecommendation found, MetricTarget target) {
        return new MetricValueStatus(
                target.getAverageValue() == null ? found.utilization() : null,
                MilliQuantities.ofMilli(found.usage()),
                null);
    }

    private ReplicaProposal pods(PodsMetricSource metric) {
        var name = metric.getMetric().getName();
        try {
            var samples =
                    read(
                            "unable to get metric " + name + ": ",
                            () ->
                                    source.podsMetric(
                                            namespace,
                                            calculator.target().selector(),
                                            name,
                                            metric.getMetric().getSelector()));
            var desired = milli(metric.getTarget().getAverageValue());
            var found = calculator.byAverage(samples, desired, false);
            return new ReplicaProposal.Replicas(
                    found.replicas(),
                    "pods metric " + name,
                    status("Pods")
                            .withNewPods()
                            .withMetric(metric.getMetric())
                            .withCurrent(value(found, true))
                            .endPods()
                            .build());
        } catch (MetricException failure) {
            return new ReplicaProposal.Failed(
                    "FailedGetPodsMetric", failure.text(), "failed to get pods metric value: ");
        }
    }

    private ReplicaProposal object(ObjectMetricSource metric) {
        var name = metric.getMetric().getName();
        var about = metric.getDescribedObject();
        try {
            long usage =
                    read(
                            "unable to get metric %s: %s on %s %s/"
                                    .formatted(name, about.getKind(), namespace, about.getName()),
                            () ->
                                    source.objectMetric(
                                            namespace,
                                            about,
                                            name,
                                            metric.getMetric().getSelector()));
            boolean shared = metric.getTarget().getValue() == null;
            var found = forWholeWorkload(usage, metric.getTarget());
            return new ReplicaProposal.Replicas(
                    found.replicas(),
                    shared
                            ? external(name, metric.getMetric().getSelector())
                            : about.getKind() + " metric " + name,
                    status("Object")
                            .withNewObject()
                            .withDescribedObject(about)
                            .withMetric(metric.getMetric())
                            .withCurrent(value(found, shared))
                            .endObject()
                            .build());
        } catch (MetricException failure) {
            return new ReplicaProposal.Failed(
                    "FailedGetObjectMetric", failure.text(), "failed to get object metric value: ");
        }
    }

    private ReplicaProposal external(ExternalMetricSource metric) {
        var name = metric.getMetric().getName();
        var selector = metric.getMetric().getSelector();
        try {
            long usage =
                    read(
                                    "unable to get external metric %s/%s/%s: "
                                            .formatted(
                                                    namespace,
                                                    name,
                                                    SelectorFormat.toGoString(selector)),
                                    () -> source.externalMetric(namespace, name, selector))
                            .stream()
                            .mapToLong(Long::longValue)
                            .sum();
            var found = forWholeWorkload(usage, metric.getTarget());
            return new ReplicaProposal.Replicas(
                    found.replicas(),
                    external(name, selector),
                    status("External")
                            .withNewExternal()
                            .withMetric(metric.getMetric())
                            .withCurrent(value(found, metric.getTarget().getValue() == null))
                            .endExternal()
                            .build());
        } catch (MetricException failure) {
            return new ReplicaProposal.Failed(
                    "FailedGetExternalMetric",
                    failure.text(),
                    "failed to get %s external metric value: failed to get %s: "
                            .formatted(
                                    name,
                                    metric.getTarget().getAverageValue() == null
                                            ? "external metric " + name
                                            : name + " external metric"));
        }
    }

    private static String external(String name, @Nullable LabelSelector selector) {
        return "external metric " + name + "(" + SelectorFormat.toGoString(selector) + ")";
    }

    /** Compares a workload-wide value with a total target or a per-Pod target. */
    private ReplicaRecommendation forWholeWorkload(long usage, MetricTarget target)
            throws MetricException {
        return target.getValue() == null
                ? calculator.byAverageValue(usage, milli(target.getAverageValue()))
                : calculator.byValue(usage, milli(target.getValue()));
    }

    private static MetricValueStatus value(ReplicaRecommendation found, boolean shared) {
        var usage = MilliQuantities.ofMilli(found.usage());
        return new MetricValueStatus(null, shared ? usage : null, shared ? null : usage);
    }

    private static long milli(@Nullable Quantity target) throws MetricException {
        if (target == null) {
            throw new MetricException("neither a value target nor an average value target was set");
        }
        return MilliQuantities.milli(target);
    }

    private interface MetricCall<T> {
        T get() throws MetricException;
    }

    private static <T> T read(String errorPrefix, MetricCall<T> metricCall) throws MetricException {
        try {
            return metricCall.get();
        } catch (MetricException failure) {
            throw new MetricException(errorPrefix + failure.text(), failure);
        }
    }

    private static MetricStatusBuilder status(String type) {
        return new MetricStatusBuilder().withType(type);
    }

    /** Returns the placeholder that the status shows for a failed metric. */
    static MetricStatus emptyStatus() {
        return status("").build();
    }
}
