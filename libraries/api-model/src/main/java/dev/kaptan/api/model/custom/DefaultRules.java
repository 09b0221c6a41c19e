package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedRules;
import dev.kaptan.api.model.custom.value.ErrorText;
import dev.kaptan.api.model.custom.value.Faults;
import dev.kaptan.api.model.custom.value.ListRules;
import dev.kaptan.api.model.custom.value.Pruning;
import dev.kaptan.api.model.custom.value.SchemaNode;
import dev.kaptan.api.model.custom.value.ValueCheck;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.rule.RuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Defaults have to be values that their own schema accepts, without fields that it prunes. */
final class DefaultRules {

    private final Faults faults = new Faults();
    private final RuleCompiler rules;

    private DefaultRules(RuleCompiler rules) {
        this.rules = rules;
    }

    static List<Cause> check(JsonNode schema, String path, RuleCompiler rules) {
        var defaults = new DefaultRules(rules);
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
        SchemaNode schema = SchemaNode.of(json);
        int before = faults.size();
        if (!Pruning.unknown(schema, value.deepCopy()).isEmpty()) {
            faults.invalidShown(field, ErrorText.shown(value), "must not have unknown fields");
        }
        faults.addAll(EmbeddedRules.check(schema, value, field));
        faults.addAll(ListRules.check(schema, value, field));
        faults.addAll(ValueCheck.check(schema, value, null, field));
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
