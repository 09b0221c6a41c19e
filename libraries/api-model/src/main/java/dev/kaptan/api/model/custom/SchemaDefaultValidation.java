package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedResourceValidation;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.ListUniquenessValidation;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.custom.value.SchemaValueValidator;
import dev.kaptan.api.model.custom.value.StructuralPruning;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Defaults have to be values that their own schema accepts, without fields that it prunes. */
final class SchemaDefaultValidation {

    private final SchemaFieldErrors faults = new SchemaFieldErrors();
    private final ValidationRuleCompiler rules;

    private SchemaDefaultValidation(ValidationRuleCompiler rules) {
        this.rules = rules;
    }

    static List<Cause> check(JsonNode schema, String path, ValidationRuleCompiler rules) {
        var defaults = new SchemaDefaultValidation(rules);
        defaults.schema(schema, path);
        return defaults.faults.causes();
    }

    private void schema(JsonNode schema, String path) {
        if (schema.hasNonNull("default")) {
            value(schema, schema.get("default"), path + ".default");
        }
        if (schema.path("items").isObject()) {
            schema(schema.get("items"), path + ".items");
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            schema(entry.getValue(), path + ".properties[" + entry.getKey() + "]");
        }
    }

    private void value(JsonNode json, JsonNode value, String field) {
        StructuralSchema schema = StructuralSchema.of(json);
        int before = faults.size();
        if (!StructuralPruning.unknown(schema, value.deepCopy()).isEmpty()) {
            faults.invalidShown(field, ErrorValueFormatter.shown(value), "must not have unknown fields");
        }
        faults.addAll(EmbeddedResourceValidation.check(schema, value, field));
        faults.addAll(ListUniquenessValidation.check(schema, value, field));
        faults.addAll(SchemaValueValidator.check(schema, value, null, field));
        if (faults.size() == before && !json.findValues("x-kubernetes-validations").isEmpty()) {
            expressions(json, value, field);
        }
    }

    /** Rules are asked about whole objects, so that the value is put into one. */
    private void expressions(JsonNode schema, JsonNode value, String field) {
        ObjectNode whole = Json.object().put("type", "object");
        whole.putObject("properties").set("value", schema);
        ObjectNode object = Json.object();
        object.set("value", value);
        for (Cause cause : rules.checker(whole).check(object, null).causes()) {
            String place = cause.field().replaceFirst("^value", "");
            faults.addAll(List.of(new Cause(cause.reason(), cause.message(), field + place)));
        }
    }
}
