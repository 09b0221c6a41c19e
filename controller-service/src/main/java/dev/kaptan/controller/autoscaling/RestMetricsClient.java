package dev.kaptan.controller.autoscaling;

import dev.kaptan.client.connect.InvalidNameException;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.controller.autoscaling.MetricsApiResponses.PodList;
import dev.kaptan.controller.autoscaling.MetricsApiResponses.PodUsage;
import dev.kaptan.controller.autoscaling.MetricsApiResponses.ValueList;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.pods.SelectorFormat;
import dev.kaptan.helpers.time.GoDuration;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Reads metrics from the cluster's resource, custom and external metrics APIs. */
final class RestMetricsClient implements MetricsClient {
    private static final String RESOURCES = "/apis/metrics.k8s.io/v1beta1";
    private static final List<String> CUSTOM =
            List.of("/apis/custom.metrics.k8s.io/v1beta2", "/apis/custom.metrics.k8s.io/v1beta1");
    private static final String EXTERNAL = "/apis/external.metrics.k8s.io/v1beta1";
    private static final String NOT_SERVED = "the server could not find the requested resource";
    private static final Pattern RESOURCE_PATH =
            Pattern.compile("/apis/([^/]+)/[^/]+/namespaces/[^/]+/([^/?]+)");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final DynamicClient client;
    private final RestMapper kinds;

    RestMetricsClient(DynamicClient client, RestMapper kinds) {
        this.client = client;
        this.kinds = kinds;
    }

    @Override
    public Map<String, PodMetric> resourceMetric(
            String namespace, String selector, String resource, @Nullable String container)
            throws MetricException {
        var path =
                "%s/namespaces/%s/pods?labelSelector=%s"
                        .formatted(RESOURCES, namespace, encoded(selector));
        var items = read(path, PodList.class, "resource").items();
        if (items == null || items.isEmpty()) {
            throw new MetricException("no metrics returned from resource metrics API");
        }
        var samples = new HashMap<String, PodMetric>();
        for (var pod : items) {
            var used = podUsage(namespace, pod, resource, container);
            if (used != null) {
                samples.put(
                        pod.metadata().name(),
                        new PodMetric(
                                used,
                                Instant.parse(pod.timestamp()),
                                GoDuration.parseNonNegative(pod.window())));
            }
        }
        return samples;
    }

    /** Returns the Pod's total usage, or null if the usage of any container is unknown. */
    private static @Nullable Long podUsage(
            String namespace, PodUsage pod, String resource, @Nullable String container)
            throws MetricException {
        long sum = 0;
        boolean found = container == null;
        for (var each : pod.containers()) {
            if (container != null && !container.equals(each.name())) {
                continue;
            }
            found = true;
            var usage = each.usage().get(resource);
            if (usage == null) {
                return null;
            }
            sum += MilliQuantities.milli(usage);
        }
        if (!found) {
            throw new MetricException(
                    "container %s not present in metrics for pod %s/%s"
                            .formatted(container, namespace, pod.metadata().name()));
        }
        return sum;
    }

    @Override
    public Map<String, PodMetric> podsMetric(
            String namespace,
            String selector,
            String metric,
            @Nullable LabelSelector metricSelector)
            throws MetricException {
        var path =
                "/namespaces/%s/pods/*/%s?labelSelector=%s&metricLabelSelector=%s"
                        .formatted(
                                namespace,
                                segment(metric),
                                encoded(selector),
                                encoded(metricSelector));
        var samples = new HashMap<String, PodMetric>();
        for (var value : custom(path)) {
            var pod = Objects.requireNonNull(value.describedObject(), "describedObject").name();
            var time = ApiTimestamps.parse(value.timestamp());
            var window =
                    value.windowSeconds() == null
                            ? MINUTE
                            : Duration.ofSeconds(value.windowSeconds());
            samples.put(
                    pod,
                    new PodMetric(
                            MilliQuantities.milli(value.value()),
                            time == null ? Instant.EPOCH : time,
                            window));
        }
        return samples;
    }

    @Override
    public long objectMetric(
            String namespace,
            CrossVersionObjectReference object,
            String metric,
            @Nullable LabelSelector metricSelector)
            throws MetricException {
        var path =
                object.getKind().equals("Namespace")
                        ? "/namespaces/" + segment(object.getName()) + "/metrics/" + segment(metric)
                        : objectPath(namespace, object) + "/" + segment(metric);
        return MilliQuantities.milli(
                custom(path + "?metricLabelSelector=" + encoded(metricSelector))
                        .getFirst()
                        .value());
    }

    private String objectPath(String namespace, CrossVersionObjectReference object)
            throws MetricException {
        try {
            var resource = kinds.find(object.getApiVersion(), object.getKind());
            if (resource == null) {
                throw new MetricException(
                        "no matches for kind \"%s\" in version \"%s\""
                                .formatted(object.getKind(), object.getApiVersion()));
            }
            var group = resource.group().isEmpty() ? "" : "." + resource.group();
            return (resource.namespaced() ? "/namespaces/" + namespace : "")
                    + "/"
                    + resource.plural()
                    + group
                    + "/"
                    + segment(object.getName());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new MetricException("the controller is shutting down", stopping);
        }
    }

    /** Reads custom metrics from the newest API version that is served. */
    private List<MetricsApiResponses.Value> custom(String path) throws MetricException {
        MetricException newest = null;
        for (var base : CUSTOM) {
            try {
                return values(base + path, "custom");
            } catch (MetricException failure) {
                boolean absent =
                        failure.getCause() instanceof KubernetesClientException rejected
                                && rejected.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
                if (!absent) {
                    throw failure;
                }
                newest = newest == null ? failure : newest;
            }
        }
        throw Objects.requireNonNull(newest);
    }

    @Override
    public List<Long> externalMetric(
            String namespace, String metric, @Nullable LabelSelector metricSelector)
            throws MetricException {
        var path =
                "%s/namespaces/%s/%s?labelSelector=%s"
                        .formatted(EXTERNAL, namespace, segment(metric), encoded(metricSelector));
        return values(path, "external").stream()
                .map(value -> MilliQuantities.milli(value.value()))
                .toList();
    }

    private List<MetricsApiResponses.Value> values(String path, String api) throws MetricException {
        var items = read(path, ValueList.class, api).items();
        if (items == null || items.isEmpty()) {
            throw new MetricException("no metrics returned from " + api + " metrics API");
        }
        return items;
    }

    private <T> T read(String path, Class<T> type, String api) throws MetricException {
        try {
            return client.read(path, "application/json", type);
        } catch (KubernetesClientException | IllegalArgumentException rejected) {
            throw new MetricException(
                    "unable to fetch metrics from %s metrics API: %s"
                            .formatted(api, describe(rejected, path)),
                    rejected);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new MetricException("the controller is shutting down", stopping);
        }
    }

    /** Names the resource if its API is not served, as client-go does. */
    private static String describe(RuntimeException rejected, String path) {
        // The response for an unknown path has no Status.
        if (!(rejected instanceof KubernetesClientException response
                && response.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                && response.getStatus() == null)) {
            return FailureMessage.of(rejected);
        }
        var resource = RESOURCE_PATH.matcher(path);
        return resource.lookingAt()
                ? "%s (get %s.%s)".formatted(NOT_SERVED, resource.group(2), resource.group(1))
                : NOT_SERVED;
    }

    private static String segment(String name) throws MetricException {
        try {
            return PathSegments.encode(name);
        } catch (InvalidNameException invalid) {
            throw new MetricException(FailureMessage.of(invalid), invalid);
        }
    }

    private static String encoded(@Nullable LabelSelector selector) {
        return encoded(SelectorFormat.toQueryParameter(selector));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
