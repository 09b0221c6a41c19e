package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;

/**
 * What validating and mutating admission policies, and their bindings, have in common. Expressions
 * are checked where they compile.
 */
final class AdmissionPolicyValidation {

    private static final List<String> MUTABLE = List.of("*", "CONNECT", "CREATE", "UPDATE");

    private AdmissionPolicyValidation() {}

    /** The spec of a policy but for what it does. */
    static void policy(JsonNode spec, FieldErrors errors) {
        if (spec.path("paramKind").isObject()) {
            paramKind(spec.path("paramKind"), errors);
        }
        JsonNode match = spec.path("matchConstraints");
        if (!match.isObject()) {
            errors.required("spec.matchConstraints");
        } else {
            match(match, "spec.matchConstraints", errors);
            if (match.path("resourceRules").isEmpty()) {
                errors.required("spec.matchConstraints.resourceRules");
            }
        }
        AdmissionRuleValidation.conditions(
                Json.objectsAt(spec, "matchConditions"), "spec.matchConditions", errors);
    }

    /** The spec of a binding but for its actions. */
    static void binding(JsonNode spec, FieldErrors errors) {
        String policy = Json.text(spec, "policyName");
        errors.name("spec.policyName", policy, NameValidation::dnsSubdomain);
        if (spec.path("paramRef").isObject()) {
            paramRef(spec.path("paramRef"), errors);
        }
        match(spec.path("matchResources"), "spec.matchResources", errors);
    }

    /** Deletions have no object that could be changed. */
    static void mutable(JsonNode match, String path, FieldErrors errors) {
        for (ObjectNode rule : Json.objectsAt(match, "resourceRules")) {
            for (JsonNode operation : rule.path("operations")) {
                String text = operation.asString("");
                if (!MUTABLE.contains(text)) {
                    errors.notSupported(path + ".resourceRules.operations", text, MUTABLE);
                }
            }
        }
    }

    private static void paramKind(JsonNode kind, FieldErrors errors) {
        String version = Json.text(kind, "apiVersion");
        String name = Json.text(kind, "kind");
        if (version.isEmpty()) {
            errors.required("spec.paramKind.apiVersion");
        } else if (version.indexOf('/') != version.lastIndexOf('/')) {
            errors.invalid(
                    "spec.paramKind.apiVersion",
                    version,
                    "unexpected GroupVersion string: " + version);
        }
        if (name.isEmpty()) {
            errors.required("spec.paramKind.kind");
        } else {
            List<String> wrong = NameValidation.dns1035Label(name.toLowerCase(Locale.ROOT));
            if (!wrong.isEmpty()) {
                errors.invalid(
                        "spec.paramKind.kind",
                        name,
                        "may have mixed case, but should otherwise match: "
                                + String.join(",", wrong));
            }
        }
    }

    private static void paramRef(JsonNode reference, FieldErrors errors) {
        String path = "spec.paramRef";
        String name = Json.text(reference, "name");
        boolean selects = reference.path("selector").isObject();
        if (!name.isEmpty()) {
            errors.invalid(path + ".name", name, NameValidation.pathSegment(name));
        }
        if (selects) {
            LabelSelectorValidation.check(reference.path("selector"), path + ".selector", errors);
        }
        if (selects && !name.isEmpty()) {
            errors.forbidden(path + ".name", "name and selector are mutually exclusive");
            errors.forbidden(path + ".selector", "name and selector are mutually exclusive");
        } else if (!selects && name.isEmpty()) {
            errors.required(path, "one of name or selector must be specified");
        }
        if (Json.text(reference, "parameterNotFoundAction").isEmpty()) {
            errors.required(path + ".parameterNotFoundAction");
        }
    }

    private static void match(JsonNode match, String path, FieldErrors errors) {
        LabelSelectorValidation.check(
                match.path("namespaceSelector"), path + ".namespaceSelector", errors);
        LabelSelectorValidation.check(match.path("objectSelector"), path + ".labelSelector", errors);
        for (String list : List.of("resourceRules", "excludeResourceRules")) {
            List<ObjectNode> rules = Json.objectsAt(match, list);
            for (int i = 0; i < rules.size(); i++) {
                AdmissionRuleValidation.check(rules.get(i), path + "." + list + "[" + i + "].", errors);
            }
        }
    }
}
