package dev.kaptan.agent.worker;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the message of resize events, which lists the requested resources in upstream's format.
 */
final class ResizeEventMessage {

    private ResizeEventMessage() {}

    static String of(String what, Pod pod, @Nullable String error) {
        var summary = new LinkedHashMap<String, Object>();
        if (!pod.getSpec().getInitContainers().isEmpty()) {
            summary.put("initContainers", sizes(PodContainer.initContainers(pod)));
        }
        summary.put("containers", sizes(PodContainer.mainContainers(pod)));
        summary.put("generation", pod.getMetadata().getGeneration());
        if (error != null) {
            summary.put("error", error);
        }
        return "Pod resize %s: %s".formatted(what, ModelSerialization.SHARED.asJson(summary));
    }

    private static List<Map<String, Object>> sizes(List<PodContainer> containers) {
        return containers.stream().map(ResizeEventMessage::size).toList();
    }

    private static Map<String, Object> size(PodContainer container) {
        var size = new LinkedHashMap<String, Object>();
        size.put("name", container.name());
        var resources = container.spec().getResources();
        size.put("resources", resources == null ? Map.of() : resources);
        return size;
    }
}
