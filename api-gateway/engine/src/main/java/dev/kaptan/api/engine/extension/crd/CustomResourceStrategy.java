package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.custom.value.JsonValueEquality;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.security.MessageDigest;
import java.util.List;
import java.util.Map;

/**
 * The strategy for one version of a custom resource: its schema plus the rules of upstream's custom
 * resource strategy.
 */
final class CustomResourceStrategy implements KindStrategy {

    private final CrdVersions versions;
    private final CustomResourceStorageConversion form;
    private final CustomResourceSchema rules;
    private final boolean hasStatus;
    private final ScaleFieldValidation scale;
    private final String deprecation;
    private final CrdOpenApiSchemas definitions;

    /**
     * Creates the strategy.
     *
     * @param subresources the subresources that the CRD version enables
     * @param deprecation the deprecation warning; empty if the version is not deprecated
     * @param definitions the definitions for OpenAPI documents
     */
    CustomResourceStrategy(
            CustomResourceStorageConversion form,
            CustomResourceSchema rules,
            JsonNode subresources,
            String deprecation,
            CrdOpenApiSchemas definitions) {
        this.versions = form.versions();
        this.form = form;
        this.rules = rules;
        this.hasStatus = subresources.has("status");
        this.scale = new ScaleFieldValidation(subresources.path("scale"));
        this.deprecation = deprecation;
        this.definitions = definitions;
    }

    @Override
    public CustomResourceSchema customSchema() {
        return rules;
    }

    @Override
    public String deprecationWarning() {
        return deprecation;
    }

    @Override
    public boolean coerceStored(ObjectNode stored) {
        return versions.revise(stored);
    }

    @Override
    public StorageConversion storageConversion() {
        return form;
    }

    @Override
    public Map<String, ObjectNode> openApiDefinitions() {
        return definitions.all();
    }

    @Override
    public void digestOpenApiSchema(MessageDigest digest) {
        definitions.digestSchema(digest);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (hasStatus) {
            object.remove("status");
        }
        KindStrategySupport.initGeneration(object);
    }

    /**
     * Keeps the old status if it is a subresource, and increments the generation on any change
     * outside the metadata.
     */
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        if (hasStatus) {
            KindStrategySupport.restoreField(object, old, "status");
        }
        boolean same = JsonValueEquality.isEqual(withoutMetadata(object), withoutMetadata(old));
        long generation = Json.at(old, "metadata", "generation").asLong(0);
        MetadataFields.of(object)
                .set("generation", Json.number(same ? generation : generation + 1));
    }

    private static ObjectNode withoutMetadata(ObjectNode object) {
        ObjectNode rest = Json.object();
        rest.setAll(object);
        rest.remove("metadata");
        return rest;
    }

    /** Discards all changes except those to the status and managedFields. */
    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        JsonNode status = object.get("status");
        JsonNode owners = MetadataFields.of(object).get("managedFields");
        object.removeAll();
        object.setAll(old.deepCopy());
        put(object, "status", status);
        put(MetadataFields.of(object), "managedFields", owners);
    }

    private static void put(ObjectNode object, String field, @Nullable JsonNode value) {
        if (value == null) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }

    @Override
    public void validateCreate(Field object) {
        scale.validate(object);
    }

    @Override
    public void validateStatusUpdate(Field object, Field old) {
        scale.validateStatus(object);
    }

    @Override
    public boolean requiresQualifiedFinalizers() {
        return false;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return FinalizerWarnings.of(object, old);
    }
}
