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
 * Converts HorizontalPodAutoscalers between {@code autoscaling/v1} and the stored v2. Fields that
 * v1 lacks are kept in upstream's annotations, so a read-modify-write by a v1 client loses nothing.
 */
record HpaV1Conversion() implements StorageConversion {

    private static final String ANNOTATION = "autoscaling.alpha.kubernetes.io/";

    /**
     * The v2 fields that v1 stores as annotations, by the last segment of the annotation's name.
     */
    private static final Map<String, String[]> ANNOTATED_FIELDS = annotatedFields();

    private static Map<String, String[]> annotatedFields() {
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
    public boolean isLossy() {
        return true;
    }

    @Override
    public ObjectNode fromStored(ObjectNode stored) {
        ObjectNode served = stored.deepCopy();
        served.put("apiVersion", "autoscaling/v1");
        JsonNode measured = Json.at(served, "status", "currentMetrics").deepCopy();
        ANNOTATED_FIELDS.forEach((suffix, path) -> toAnnotation(served, suffix, path));
        if (served.get("spec") instanceof ObjectNode spec) {
            ArrayNode others = extractCpuTarget(spec);
            if (!others.isEmpty()) {
                annotate(served, "metrics", HpaV1AnnotationWriter.metrics(others, "target"));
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

    /**
     * Moves the first CPU metric to {@code targetCPUUtilizationPercentage} and returns the other
     * metrics.
     */
    private static ArrayNode extractCpuTarget(ObjectNode spec) {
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

    /** Restores the old values of the annotations that hold status fields. */
    static void keepStatus(ObjectNode object, ObjectNode old) {
        for (String suffix : List.of("conditions", "current-metrics")) {
            String before = Json.text(old, "metadata", "annotations", ANNOTATION + suffix);
            if (!before.isEmpty()) {
                Json.ensureObject(object, "metadata", "annotations")
                        .put(ANNOTATION + suffix, before);
            } else if (Json.objectAt(object, "metadata", "annotations") instanceof ObjectNode all) {
                all.remove(ANNOTATION + suffix);
            }
        }
    }

    private static void toAnnotation(ObjectNode object, String suffix, String[] path) {
        if (object.get(path[0]) instanceof ObjectNode part) {
            JsonNode value = part.remove(path[1]);
            if (value != null && !value.isEmpty()) {
                annotate(
                        object,
                        suffix,
                        suffix.equals("current-metrics")
                                ? HpaV1AnnotationWriter.metrics(value, "current")
                                : value);
            }
        }
    }

    private static void annotate(ObjectNode object, String suffix, JsonNode value) {
        Json.ensureObject(object, "metadata", "annotations")
                .put(ANNOTATION + suffix, value.toString());
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        ObjectNode stored = served.deepCopy();
        stored.put("apiVersion", "autoscaling/v2");
        if (stored.get("spec") instanceof ObjectNode spec) {
            JsonNode desired = spec.remove("targetCPUUtilizationPercentage");
            ArrayNode metrics = Json.array();
            if (desired != null) {
                metrics.add(CpuUtilizationMetric.spec(desired.asInt()));
            }
            parseAnnotation(stored, "metrics").forEach(metrics::add);
            spec.set(
                    "metrics",
                    metrics.isEmpty() ? metrics.add(CpuUtilizationMetric.defaultSpec()) : metrics);
        }
        if (stored.get("status") instanceof ObjectNode status) {
            JsonNode measured = status.remove("currentCPUUtilizationPercentage");
            if (measured != null) {
                status.putArray("currentMetrics")
                        .add(CpuUtilizationMetric.status(measured.asInt()));
            } else {
                status.putNull("currentMetrics");
            }
        }
        ANNOTATED_FIELDS.forEach((suffix, path) -> {
            JsonNode value = parseAnnotation(stored, suffix);
            if (!value.isEmpty()) {
                Json.ensureObject(stored, path[0]).set(path[1], value);
            }
        });
        return stored;
    }

    /** Returns an annotation's value, or an empty value if it does not match the field's type. */
    private static JsonNode parseAnnotation(ObjectNode object, String suffix) {
        JsonNode written = fromAnnotation(object, suffix);
        try {
            return written.isEmpty() ? written : HpaV1AnnotationReader.read(suffix, written);
        } catch (IllegalArgumentException unfit) {
            return Json.array();
        }
    }

    /** Removes an annotation and returns its parsed JSON. As upstream, ignores invalid JSON. */
    private static JsonNode fromAnnotation(ObjectNode object, String suffix) {
        ObjectNode annotations = Json.objectAt(object, "metadata", "annotations");
        if (annotations == null || !annotations.has(ANNOTATION + suffix)) {
            return Json.array();
        }
        String text = annotations.remove(ANNOTATION + suffix).asString("");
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
