package dev.kaptan.agent.reference;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.helpers.GoStrings;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Resolves the Pod fields that the downward API exposes. */
public final class DownwardApiFields {
    private static final Pattern SUBSCRIPT = Pattern.compile("([a-z.]+)\\['(.+)']");

    private DownwardApiFields() {}

    /**
     * Returns the value at a field path, or an empty string if the field is absent.
     *
     * @throws PodConfigException for an unsupported path
     */
    public static String value(Pod pod, String path, PodAddresses addresses) {
        var subscript = SUBSCRIPT.matcher(path);
        if (subscript.matches()) {
            return entry(pod, path, subscript.group(1), subscript.group(2));
        }
        var meta = pod.getMetadata();
        var spec = pod.getSpec();
        return switch (path) {
            case "metadata.name" -> meta.getName();
            case "metadata.namespace" -> meta.getNamespace();
            case "metadata.uid" -> meta.getUid();
            case "metadata.labels" -> lines(meta.getLabels());
            case "metadata.annotations" -> lines(annotations(pod));
            case "spec.nodeName" -> orEmpty(spec.getNodeName());
            case "spec.serviceAccountName" -> orEmpty(spec.getServiceAccountName());
            case "status.hostIP" -> addresses.hostIps().getFirst();
            case "status.hostIPs" -> String.join(",", addresses.hostIps());
            case "status.podIP" -> addresses.podIps().stream().findFirst().orElse("");
            case "status.podIPs" -> String.join(",", addresses.podIps());
            default -> throw PodConfigException.of("unsupported fieldPath: " + path);
        };
    }

    private static String entry(Pod pod, String path, String map, String key) {
        var meta = pod.getMetadata();
        return switch (map) {
            case "metadata.labels" -> orEmpty(meta.getLabels().get(key));
            case "metadata.annotations" -> orEmpty(annotations(pod).get(key));
            default -> throw PodConfigException.of("unsupported fieldPath: " + path);
        };
    }

    /** Formats a map as {@code key="value"} lines sorted by key, as the downward API does. */
    private static String lines(@Nullable Map<String, String> map) {
        var text = new StringBuilder();
        new TreeMap<>(map == null ? Map.of() : map)
                .forEach((key, value) ->
                        text.append(text.isEmpty() ? "" : "\n")
                                .append(key)
                                .append('=')
                                .append(GoStrings.quote(value)));
        return text.toString();
    }

    /** Adds the annotations that the kubelet gives to its own copy of a Pod. */
    private static Map<String, String> annotations(Pod pod) {
        var meta = pod.getMetadata();
        var all = new HashMap<>(meta.getAnnotations());
        all.put(PodAccessors.CONFIG_SOURCE, PodAccessors.isStatic(pod) ? "file" : "api");
        if (meta.getCreationTimestamp() != null) {
            all.put(
                    "kubernetes.io/config.seen",
                    meta.getCreationTimestamp().replace("Z", ".000000000Z"));
        }
        return all;
    }

    private static String orEmpty(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
