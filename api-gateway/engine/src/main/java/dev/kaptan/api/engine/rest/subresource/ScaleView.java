package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.rest.write.AdmissionView;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Subresource.ScalePaths;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;

/** Converts between an object and its {@code autoscaling/v1} Scale, for clients and admission. */
record ScaleView(ScalePaths paths, boolean custom) implements AdmissionView {

    private static final List<String> COPIED =
            List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp");

    /** Returns whether the object has no replica count. In a built-in kind, that means zero. */
    boolean lacksReplicas(ObjectNode object) {
        return custom && FieldPaths.at(object, paths.specReplicas()).isMissingNode();
    }

    String describeReplicas() {
        return "the spec replicas field \".%s\"".formatted(paths.specReplicas());
    }

    /** Returns the Scale of an object. */
    ObjectNode of(ObjectNode object) {
        ObjectNode scale = Json.object();
        scale.put("kind", "Scale").put("apiVersion", "autoscaling/v1");
        ObjectNode metadata = scale.putObject("metadata");
        for (String field : COPIED) {
            JsonNode value = Json.at(object, "metadata", field);
            if (!value.isMissingNode()) {
                metadata.set(field, value);
            }
        }
        JsonNode desired = count(object, paths.specReplicas());
        ObjectNode spec = scale.putObject("spec");
        if (desired.asLong(0) != 0) {
            spec.set("replicas", desired);
        }
        ObjectNode status = scale.putObject("status");
        status.set("replicas", count(object, paths.statusReplicas()));
        String selector = format(FieldPaths.at(object, paths.selector()));
        if (!selector.isEmpty()) {
            status.put("selector", selector);
        }
        return scale;
    }

    /**
     * Formats a LabelSelector or a map of labels as a selector string. A custom resource's selector
     * is already a string and is returned unchanged.
     */
    private static String format(JsonNode selector) {
        if (!selector.isObject()) {
            return selector.asString("");
        }
        boolean structured = selector.has("matchLabels") || selector.has("matchExpressions");
        try {
            return (structured ? LabelSelector.of(selector) : LabelSelector.ofLabels(selector))
                    .toString();
        } catch (IllegalArgumentException unknownOperator) {
            return "";
        }
    }

    private static JsonNode count(ObjectNode object, String path) {
        return Json.number(FieldPaths.at(object, path).asLong(0));
    }

    /** Copies a Scale's replica count to the object. */
    void copyReplicas(ObjectNode scale, ObjectNode object) {
        FieldPaths.put(object, paths.specReplicas(), replicas(scale));
    }

    /**
     * Copies the UID and resourceVersion preconditions of a client's Scale to the object, if set.
     */
    static void copyPreconditions(ObjectNode scale, ObjectNode object) {
        for (String field : List.of("uid", "resourceVersion")) {
            String value = Json.text(scale, "metadata", field);
            if (!value.isEmpty()) {
                MetadataFields.of(object).put(field, value);
            }
        }
    }

    private static long replicas(ObjectNode scale) {
        return Json.at(scale, "spec", "replicas").asLong(0);
    }

    @Override
    public void mutate(AdmissionChain admission, AdmissionAttributes write) {
        AdmissionAttributes scaling = shown(write);
        admission.mutate(scaling);
        if (!custom) {
            requireValid(scaling.requireObject());
        }
        copyReplicas(scaling.requireObject(), write.requireObject());
    }

    @Override
    public void validate(AdmissionChain admission, AdmissionAttributes write) {
        admission.validate(shown(write));
    }

    private AdmissionAttributes shown(AdmissionAttributes write) {
        return write.withObjects(
                of(write.requireObject()), of(Objects.requireNonNull(write.oldObject())));
    }

    private static void requireValid(ObjectNode scale) {
        if (replicas(scale) < 0) {
            var cause =
                    new Cause(
                            "FieldValueInvalid",
                            "Invalid value: %d: must be greater than or equal to 0"
                                    .formatted(replicas(scale)),
                            "spec.replicas");
            throw ApiException.invalid(
                    "autoscaling", "Scale", MetadataFields.name(scale), List.of(cause));
        }
    }
}
