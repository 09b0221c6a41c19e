package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.read.ListOptions;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Serves NodeMetrics and PodMetrics like upstream's metrics-server. */
public final class MetricsApi {
    private final ServedResource nodes;
    private final ServedResource pods;
    private final NodeMetricsCollector metricsCollector;

    public MetricsApi(ServedResources resources, KubeletStatsReader reader, Clock clock) {
        this.nodes = resources.require("", "v1", "nodes");
        this.pods = resources.require("", "v1", "pods");
        this.metricsCollector = new NodeMetricsCollector(resources, reader, clock);
    }

    /** Returns whether this class serves the kind. */
    public static boolean handles(Kind kind) {
        return kind.group().equals(MetricsKinds.GROUP) && kind.storagePath().isEmpty();
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        Kind kind = resource.kind();
        var format = OutputFormat.negotiate(kind, request);
        var items = items(kind.namespaced() ? pods : nodes, request);
        items.forEach(item -> item.put("apiVersion", kind.apiVersion()));
        boolean one = !request.info().name().isEmpty();
        if (one && items.isEmpty()) {
            throw notFound(kind, request);
        }
        if (format.view() == OutputFormat.View.TABLE) {
            return ResponseEncoder.tree(200, MetricsTable.of(items), format, List.of());
        }
        if (one) {
            return ResponseEncoder.tree(200, items.getFirst(), format, List.of());
        }
        ObjectNode list = Json.object();
        list.put("kind", kind.listKind()).put("apiVersion", kind.apiVersion());
        list.putObject("metadata");
        items.forEach(item -> item.remove(List.of("apiVersion", "kind")));
        list.putArray("items").addAll(items);
        return ResponseEncoder.tree(200, list, format, List.of());
    }

    private static ApiException notFound(Kind kind, ApiRequest request) {
        var info = request.info();
        return kind.namespaced()
                ? ApiException.notFound(
                        MetricsKinds.GROUP, "podmetrics", info.namespace() + "/" + info.name())
                : ApiException.notFound(MetricsKinds.GROUP, "nodemetrics", info.name());
    }

    private List<ObjectNode> items(ServedResource servedResource, ApiRequest request) {
        var selection =
                ListOptions.forList(servedResource, request.info(), request.query()).selection();
        var objects =
                servedResource.cache().any().list(selection, "", 0).objects().stream()
                        .map(CachedObject::tree)
                        .toList();
        return servedResource == nodes ? ofNodes(objects, request) : ofPods(objects);
    }

    private List<ObjectNode> ofNodes(List<ObjectNode> objects, ApiRequest request) {
        var names = objects.stream().map(MetadataFields::name).toList();
        if (request.info().name().isEmpty() && request.query().first("labelSelector").isEmpty()) {
            metricsCollector.retainOnly(names);
        }
        var measured = metricsCollector.of(names);
        return objects.stream()
                .map(node -> node(node, measured.get(MetadataFields.name(node))))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable ObjectNode node(ObjectNode node, @Nullable NodeUsageWindow measured) {
        if (measured == null) {
            return null;
        }
        ObjectNode item = item("NodeMetrics", node, measured);
        item.set("usage", measured.node().json());
        return item;
    }

    private List<ObjectNode> ofPods(List<ObjectNode> objects) {
        var running =
                objects.stream()
                        .filter(pod -> Json.text(pod, "status", "phase").equals("Running"))
                        .toList();
        var measured =
                metricsCollector.of(
                        running.stream().map(MetricsApi::nodeOf).collect(Collectors.toSet()));
        return running.stream()
                .map(pod -> pod(pod, measured.get(nodeOf(pod))))
                .filter(Objects::nonNull)
                .toList();
    }

    private static String nodeOf(ObjectNode pod) {
        return Json.text(pod, "spec", "nodeName");
    }

    private static @Nullable ObjectNode pod(ObjectNode pod, @Nullable NodeUsageWindow measured) {
        Map<String, ResourceUsage> usages =
                measured == null ? null : measured.pod(MetadataFields.uid(pod));
        if (measured == null || usages == null) {
            return null;
        }
        ObjectNode item = item("PodMetrics", pod, measured);
        var containers = new ArrayList<ObjectNode>();
        usages.forEach((name, usage) -> {
            ObjectNode container = Json.object().put("name", name);
            container.set("usage", usage.json());
            containers.add(container);
        });
        item.putArray("containers").addAll(containers);
        return item;
    }

    private static ObjectNode item(String kind, ObjectNode object, NodeUsageWindow measured) {
        String time = measured.at().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode item = Json.object();
        item.put("kind", kind);

        ObjectNode metadata = item.putObject("metadata").put("name", MetadataFields.name(object));
        if (!MetadataFields.namespace(object).isEmpty()) {
            metadata.put("namespace", MetadataFields.namespace(object));
        }
        metadata.put("creationTimestamp", time);
        if (Json.at(object, "metadata", "labels") instanceof ObjectNode labels) {
            metadata.set("labels", labels);
        }
        return item.put("timestamp", time).put("window", formatGoDuration(measured.window()));
    }

    /** Formats a duration under one hour like Go, with millisecond precision. */
    private static String formatGoDuration(Duration window) {
        double seconds = window.toMillis() % 60_000 / 1000.0;
        var text = seconds == Math.rint(seconds) ? "" + (long) seconds : "" + seconds;
        return (window.toMinutes() == 0 ? "" : window.toMinutes() + "m") + text + "s";
    }
}
