package dev.kaptan.api.engine.custom;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.model.custom.CustomSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SameMeaning;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.Lifecycle;
import dev.kaptan.api.model.kind.StoredForm;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Custom objects of one version: their schema, and upstream's custom resource strategy. */
final class CustomStrategy implements KindStrategy {

    private final DefinedVersions versions;
    private final CustomForm form;
    private final CustomSchema rules;
    private final boolean hasStatus;
    private final String deprecation;
    private final CustomDefinitions definitions;

    /**
     * @param hasStatus whether the status has a path of its own
     * @param deprecation empty for versions that may be used
     * @param definitions for OpenAPI documents
     */
    CustomStrategy(
            CustomForm form,
            CustomSchema rules,
            boolean hasStatus,
            String deprecation,
            CustomDefinitions definitions) {
        this.versions = form.versions();
        this.form = form;
        this.rules = rules;
        this.hasStatus = hasStatus;
        this.deprecation = deprecation;
        this.definitions = definitions;
    }

    @Override
    public CustomSchema customSchema() {
        return rules;
    }

    @Override
    public String deprecation() {
        return deprecation;
    }

    @Override
    public boolean revise(ObjectNode stored) {
        return versions.revise(stored);
    }

    @Override
    public StoredForm storedForm() {
        return form;
    }

    @Override
    public Map<String, ObjectNode> definitions() {
        return definitions.all();
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (hasStatus) {
            object.remove("status");
        }
        Lifecycle.firstGeneration(object);
    }

    /** Every change but one of the metadata counts. */
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        if (hasStatus) {
            Lifecycle.keep(object, old, "status");
        }
        boolean same = SameMeaning.of(withoutMetadata(object), withoutMetadata(old));
        long generation = Json.at(old, "metadata", "generation").asLong(0);
        Meta.of(object).set("generation", Json.number(same ? generation : generation + 1));
    }

    private static ObjectNode withoutMetadata(ObjectNode object) {
        ObjectNode rest = Json.object();
        rest.setAll(object);
        rest.remove("metadata");
        return rest;
    }

    /** Nothing but the status changes, and who owns its fields. */
    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        JsonNode status = object.get("status");
        JsonNode owners = Meta.of(object).get("managedFields");
        object.removeAll();
        object.setAll(old.deepCopy());
        put(object, "status", status);
        put(Meta.of(object), "managedFields", owners);
    }

    private static void put(ObjectNode object, String field, @Nullable JsonNode value) {
        if (value == null) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }

    @Override
    public boolean qualifiesFinalizers() {
        return false;
    }

    @Override
    public boolean updatesUnconditionally() {
        return false;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return FinalizerWarnings.of(object, old);
    }
}
