package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.schema.FieldNameEscaping;
import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes a server reveal the estimated cost of a rule. It shows a cost only as the factor by which
 * the budget is exceeded, with six decimals if that is below 1.5. So the rule is put on the values
 * of a map with just enough entries to exceed the budget by Kaptan's estimate.
 *
 * @param schema the schema of {@code self} without other rules
 * @param rule an entry of {@code x-kubernetes-validations}
 */
record CostProbe(ObjectNode schema, JsonNode rule) {

    private static final long BUDGET = 10_000_000;
    private static final TestCrd CRD = new TestCrd("Cost");
    private static final Pattern FACTOR =
            Pattern.compile("rule cost exceeds budget by factor of ([\\d.]+|more than 100)x");

    private static final List<String> AFFECTING_COST =
            List.of(
                    "type",
                    "format",
                    "enum",
                    "maxLength",
                    "maxItems",
                    "maxProperties",
                    "x-kubernetes-int-or-string",
                    "x-kubernetes-embedded-resource",
                    "x-kubernetes-preserve-unknown-fields");

    static CostProbe of(JsonNode schema, String expression, boolean optionalOldSelf) {
        ObjectNode rule = Json.object().put("rule", expression).put("message", "failed");
        return new CostProbe(
                reduced(schema, expression),
                optionalOldSelf ? rule.put("optionalOldSelf", true) : rule);
    }

    /** Leaves out what cannot affect the cost of the expression, to keep the probes small. */
    private static ObjectNode reduced(JsonNode schema, String expression) {
        ObjectNode kept = Json.object();
        AFFECTING_COST.stream()
                .filter(schema::has)
                .forEach(keyword -> kept.set(keyword, schema.get(keyword)));
        Stream.of("items", "additionalProperties")
                .filter(keyword -> schema.path(keyword).isObject())
                .forEach(keyword -> kept.set(keyword, reduced(schema.get(keyword), expression)));
        List<String> required = Json.strings(schema.path("required"));
        schema.path("properties")
                .forEachEntry((name, property) -> {
                    boolean addsToSize = required.contains(name) && !property.has("default");
                    if (addsToSize) {
                        kept.withArrayProperty("required").add(name);
                    }
                    if (addsToSize
                            || expression.contains(name)
                            || expression.contains(
                                    String.valueOf(FieldNameEscaping.escape(name)))) {
                        Json.ensureObject(kept, "properties")
                                .set(name, reduced(property, expression));
                    }
                });
        return kept;
    }

    /** Returns one case for all probes, whose result is the estimate for each expression. */
    static CrdCase batch(String name, List<CostProbe> probes, boolean recorded) {
        List<Long> entries = probes.stream().map(CostProbe::entries).toList();
        ObjectNode properties = Json.object();
        for (int i = 0; i < probes.size(); i++) {
            ObjectNode values = probes.get(i).schema.deepCopy();
            values.putArray("x-kubernetes-validations").add(probes.get(i).rule);
            properties
                    .putObject("rule" + i)
                    .put("type", "object")
                    .put("maxProperties", entries.get(i))
                    .set("additionalProperties", values);
        }
        var request =
                Request.post(
                        TestCrd.CRDS + TestCrd.DRY_RUN,
                        CRD.definition(TestCrd.objectOf(properties)));
        return new CrdCase(
                name, request, response -> estimates(response, probes, entries), recorded);
    }

    private static JsonNode estimates(
            Response response, List<CostProbe> probes, List<Long> entries) {
        ObjectNode estimates = Json.object().put("code", response.code());
        for (int i = 0; i < probes.size(); i++) {
            String field = "[rule" + i + "]";
            var messages =
                    Json.objectsAt(response.body(), "details", "causes").stream()
                            .filter(cause -> Json.text(cause, "field").contains(field))
                            .map(cause -> Json.text(cause, "message"))
                            .filter(message -> !message.contains("contributed to"))
                            .toList();
            estimates.put(
                    i + " " + Json.text(probes.get(i).rule, "rule"),
                    estimate(messages, entries.get(i)));
        }
        return estimates;
    }

    private static String estimate(List<String> messages, long entries) {
        if (messages.isEmpty()) {
            return "at most " + BUDGET / entries;
        }
        var factor = FACTOR.matcher(messages.getFirst());
        if (!factor.find()) {
            return "invalid";
        }
        return factor.group(1).startsWith("more")
                ? "far more than " + BUDGET / entries
                : String.valueOf(
                        Math.round(Double.parseDouble(factor.group(1)) * BUDGET / entries));
    }

    private long entries() {
        DeclaredType self =
                SchemaType.of(
                                schema,
                                SchemaType.SELF,
                                schema.path("x-kubernetes-embedded-resource").asBoolean(false))
                        .declared();
        var variables =
                Map.of(
                        "self",
                        self,
                        "oldSelf",
                        rule.has("optionalOldSelf") ? DeclaredType.optional(self) : self);
        try {
            long cost =
                    ExpressionEnvironment.forRules(variables, self)
                            .compile(Json.text(rule, "rule"))
                            .maxCost();
            return Long.divideUnsigned(BUDGET, cost == 0 ? 1 : cost) + 1;
        } catch (CompileException e) {
            return 1;
        }
    }
}
