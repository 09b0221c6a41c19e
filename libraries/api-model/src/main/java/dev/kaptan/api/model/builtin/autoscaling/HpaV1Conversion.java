package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code autoscaling/v1} over objects that are stored as v2. What v1 has no field for stands in
 * upstream's annotations, so that a client of v1 loses nothing when it writes back what it read.
 */
record HpaV1Conversion() implements StorageConversion {

    private static final String ANNOTATION = "autoscaling.alpha.kubernetes.io/";

    /** Fields of v2 that v1 keeps as annotations, by the annotation's last word. */
    private static final Map<String, String[]> KEPT = kept();

    private static Map<String, String[]> kept() {
        var kept = new LinkedHashMap<String, String[]>();
        kept.put("behavior", new String[] {"spec", "behavior"});
        kept.put("conditions", new String[] {"status", "conditions"});
        kept.put("current-metrics", new String[] {"status", "currentMetrics"});
        return kept;
    }

    @Override
    public String group() {
        return "autoscaling";
    }

    @Override
    public String version() {
        return "v2";
    }

    @Override
    public ObjectNode fromStored(ObjectNode stored) {
        ObjectNode served = stored.deepCopy();
        served.put("apiVersion", "autoscaling/v1");
        JsonNode measured = Json.at(served, "status", "currentMetrics").deepCopy();
        KEPT.forEach((word, path) -> toAnnotation(served, word, path));
        if (served.get("spec") instanceof ObjectNode spec) {
            ArrayNode others = takeTarget(spec);
            if (!others.isEmpty()) {
                annotate(served, "metrics", others);
            }
        }
        for (JsonNode metric : measured) {
            Integer percent = CpuUtilizationMetric.percent(metric, "current");
            if (percent != null) {
                Json.ensureObject(served, "status").put("currentCPUUtilizationPercentage", percent);
            }
        }
        return served;
    }

    /** Turns the first metric of CPU into the field of v1 and returns all others. */
    private static ArrayNode takeTarget(ObjectNode spec) {
        ArrayNode others = Json.array();
        for (JsonNode metric : spec.path("metrics")) {
            Integer percent = CpuUtilizationMetric.percent(metric, "target");
            if (percent == null || spec.has("targetCPUUtilizationPercentage")) {
                others.add(metric);
            } else {
                spec.put("targetCPUUtilizationPercentage", percent);
            }
        }
        spec.remove("metrics");
        return others;
    }

    static boolean hasOtherMetrics(ObjectNode object) {
        return !Json.text(object, "metadata", "annotations", ANNOTATION + "metrics").isEmpty();
    }

    /** Puts the annotations that hold parts of the status back to what they were. */
    static void keepStatus(ObjectNode object, ObjectNode old) {
        for (String word : List.of("conditions", "current-metrics")) {
            String before = Json.text(old, "metadata", "annotations", ANNOTATION + word);
            if (!before.isEmpty()) {
                Json.ensureObject(object, "metadata", "annotations").put(ANNOTATION + word, before);
            } else if (Json.objectAt(object, "metadata", "annotations") instanceof ObjectNode all) {
                all.remove(ANNOTATION + word);
            }
        }
    }

    private static void toAnnotation(ObjectNode object, String word, String[] path) {
        if (object.get(path[0]) instanceof ObjectNode part) {
            JsonNode value = part.remove(path[1]);
            if (value != null && !value.isEmpty()) {
                annotate(object, word, value);
            }
        }
    }

    private static void annotate(ObjectNode object, String word, JsonNode value) {
        Json.ensureObject(object, "metadata", "annotations")
                .put(ANNOTATION + word, value.toString());
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        ObjectNode stored = served.deepCopy();
        stored.put("apiVersion", "autoscaling/v2");
        if (stored.get("spec") instanceof ObjectNode spec) {
            JsonNode wanted = spec.remove("targetCPUUtilizationPercentage");
            ArrayNode metrics = Json.array();
            if (wanted != null) {
                metrics.add(CpuUtilizationMetric.wanted(wanted.asInt()));
            }
            typed(stored, "metrics").forEach(metrics::add);
            spec.set("metrics", metrics.isEmpty() ? metrics.add(CpuUtilizationMetric.usual()) : metrics);
        }
        if (stored.get("status") instanceof ObjectNode status) {
            JsonNode measured = status.remove("currentCPUUtilizationPercentage");
            if (measured != null) {
                status.putArray("currentMetrics").add(CpuUtilizationMetric.measured(measured.asInt()));
            }
        }
        KEPT.forEach((word, path) -> {
            JsonNode value = typed(stored, word);
            if (!value.isEmpty()) {
                Json.ensureObject(stored, path[0]).set(path[1], value);
            }
        });
        return stored;
    }

    /** What an annotation says, or nothing where that does not fit into the field. */
    private static JsonNode typed(ObjectNode object, String word) {
        JsonNode written = fromAnnotation(object, word);
        try {
            return written.isEmpty() ? written : HpaV1AnnotationReader.read(word, written);
        } catch (IllegalArgumentException unfit) {
            return Json.array();
        }
    }

    /** Takes the annotation off; one that is no JSON is dropped, as upstream drops it. */
    private static JsonNode fromAnnotation(ObjectNode object, String word) {
        ObjectNode annotations = Json.objectAt(object, "metadata", "annotations");
        if (annotations == null || !annotations.has(ANNOTATION + word)) {
            return Json.array();
        }
        String text = annotations.remove(ANNOTATION + word).asString("");
        if (annotations.isEmpty()) {
            Json.ensureObject(object, "metadata").remove("annotations");
        }
        try {
            return Json.parse(text);
        } catch (MalformedBodyException e) {
            return Json.array();
        }
    }
}
