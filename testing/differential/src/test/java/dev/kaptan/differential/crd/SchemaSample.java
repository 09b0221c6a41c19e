package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A schema of {@code schemas.yaml}.
 *
 * @param values values at the edges of what it accepts
 */
record SchemaSample(String name, JsonNode schema, List<JsonNode> values) {

    static final List<SchemaSample> ALL =
            TestCrd.resource("schemas.yaml")
                    .propertyStream()
                    .map(each ->
                            new SchemaSample(
                                    each.getKey(),
                                    each.getValue().required("schema"),
                                    each.getValue().required("values").valueStream().toList()))
                    .toList();

    /** Returns the schema of an object that has all samples as its properties. */
    static ObjectNode combined() {
        ObjectNode properties = Json.object();
        ALL.forEach(sample ->
                properties
                        .putObject(sample.name)
                        .put("type", "object")
                        .putObject("properties")
                        .set("it", sample.schema));
        return TestCrd.objectOf(properties);
    }

    /**
     * Returns an object of {@link #combined} with a value for only this sample, so that no other
     * default applies.
     */
    ObjectNode spec(JsonNode value) {
        return Json.object().set(name, Json.object().set("it", value));
    }
}
