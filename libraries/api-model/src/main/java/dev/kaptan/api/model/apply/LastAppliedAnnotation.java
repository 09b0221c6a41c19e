package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.meta.ObjectMetaValidation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The annotation in which client-side {@code kubectl apply} stores its configuration. It lets users
 * switch to {@code kubectl apply --server-side} and back (KEP-555, "Upgrade from client-side
 * apply").
 */
final class LastAppliedAnnotation {

    /** The only field manager whose applies read and update the annotation. */
    static final String MANAGER = "kubectl";

    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    private LastAppliedAnnotation() {}

    /**
     * Returns the fields whose live values still match the annotation.
     *
     * @param live the object in the API version of the apply
     * @return an empty set if the annotation is missing, has another version or does not match the
     *     schema
     */
    static FieldSet unchangedFields(TypedObject live) {
        String text = annotation(live.object());
        if (text.isEmpty()) {
            return FieldSet.EMPTY;
        }
        try {
            JsonNode config = Json.parse(text);
            if (!config.path("apiVersion").equals(live.object().path("apiVersion"))) {
                return FieldSet.EMPTY;
            }
            ApplyConfigurationValidator.validate(config, live.schema());
            FieldComparison since = FieldComparison.of(config, live.object(), live.schema());
            return FieldSetExtractor.of(config, live.schema())
                    .difference(since.changed())
                    .difference(since.removed());
        } catch (MalformedBodyException | IllegalArgumentException e) {
            return FieldSet.EMPTY;
        }
    }

    /**
     * Updates the annotation, if the object has it, so that a later client-side apply knows which
     * fields to delete. Removes the annotation if it would be too large.
     *
     * @param object modified in place
     * @param config the applied configuration
     */
    static void update(ObjectNode object, ObjectNode config) {
        if (annotation(object).isEmpty()) {
            return;
        }
        ObjectNode plain = config.deepCopy();
        ObjectNode own = Json.objectAt(plain, "metadata", "annotations");
        if (own != null) {
            own.remove(ANNOTATION);
        }
        ObjectNode annotations = Json.ensureObject(object, "metadata", "annotations");
        annotations.put(ANNOTATION, GoJson.of(plain) + "\n");
        if (!ObjectMetaValidation.annotationsFit(annotations)) {
            annotations.remove(ANNOTATION);
        }
    }

    private static String annotation(ObjectNode object) {
        return Json.text(object, "metadata", "annotations", ANNOTATION);
    }
}
