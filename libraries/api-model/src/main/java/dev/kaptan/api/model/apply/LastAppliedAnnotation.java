package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.meta.ObjectMetaValidation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The configuration that client-side {@code kubectl apply} keeps in an annotation. It lets users
 * change to {@code kubectl apply --server-side} and back (KEP-555, "Upgrade from client-side
 * apply").
 */
final class LastAppliedAnnotation {

    /** The only manager that the annotation is read and kept for; another name opts out. */
    static final String MANAGER = "kubectl";

    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    private LastAppliedAnnotation() {}

    /**
     * The fields that the annotation has and that still have its values.
     *
     * @param live in the version of the apply
     * @return none where the annotation is missing, of another version or does not fit the schema
     */
    static FieldSet unchanged(TypedObject live) {
        String text = annotation(live.object());
        if (text.isEmpty()) {
            return FieldSet.EMPTY;
        }
        try {
            JsonNode config = Json.parse(text);
            if (!config.path("apiVersion").equals(live.object().path("apiVersion"))) {
                return FieldSet.EMPTY;
            }
            ApplyConfigurationValidator.require(config, live.schema());
            FieldComparison since = FieldComparison.of(config, live.object(), live.schema());
            return FieldSetExtractor.of(config, live.schema())
                    .minus(since.changed())
                    .minus(since.removed());
        } catch (MalformedBodyException | IllegalArgumentException e) {
            return FieldSet.EMPTY;
        }
    }

    /**
     * Brings the annotation of an object up to date where it has one, so that a later client-side
     * apply knows what to delete. An annotation that would be too large is removed.
     *
     * @param object changes
     * @param config what was applied
     */
    static void renew(ObjectNode object, ObjectNode config) {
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
        if (!ObjectMetaValidation.fits(annotations)) {
            annotations.remove(ANNOTATION);
        }
    }

    private static String annotation(ObjectNode object) {
        return Json.text(object, "metadata", "annotations", ANNOTATION);
    }
}
