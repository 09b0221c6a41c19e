package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;

/**
 * Validation shared by validating and mutating admission policies and their bindings. CEL
 * expressions are validated elsewhere, when they are compiled.
 */
final class AdmissionPolicyValidation {

    private static final List<String> MUTATING_OPERATIONS =
            List.of("*", "CONNECT", "CREATE", "UPDATE");

    private AdmissionPolicyValidation() {}

    /** Validates the spec fields that both kinds of policy have. */
    static void validatePolicy(JsonNode spec, FieldErrors errors) {
        if (spec.path("paramKind").isObject()) {
            validateParamKind(spec.path("paramKind"), errors);
        }
        JsonNode match = spec.path("matchConstraints");
        if (!match.isObject()) {
            errors.required("spec.matchConstraints");
        } else {
            validateMatchResources(match, "spec.matchConstraints", errors);
            if (match.path("resourceRules").isEmpty()) {
                errors.required("spec.matchConstraints.resourceRules");
            }
        }
        new Field(spec, "spec", errors)
                .get("variables").items().stream()
                        .map(variable -> variable.get("name"))
                        .filter(name -> !name.isEmpty())
                        .forEach(name ->
                                name.invalidIf(
                                        !name.text().matches("[_a-zA-Z]\\w*"),
                                        "name is not a valid CEL identifier"));
        AdmissionRuleValidation.validateMatchConditions(
                Json.objectsAt(spec, "matchConditions"), "spec.matchConditions", errors);
    }

    /** Validates a policy binding's spec, except for {@code validationActions}. */
    static void validateBinding(JsonNode spec, FieldErrors errors) {
        String policy = Json.text(spec, "policyName");
        errors.requireValidName("spec.policyName", policy, NameValidation::dnsSubdomain);
        if (spec.path("paramRef").isObject()) {
            validateParamRef(spec.path("paramRef"), errors);
        }
        validateMatchResources(spec.path("matchResources"), "spec.matchResources", errors);
    }

    /** Rejects rules that match DELETE, because a delete request has no object to mutate. */
    static void validateMutatingOperations(JsonNode match, String path, FieldErrors errors) {
        for (ObjectNode rule : Json.objectsAt(match, "resourceRules")) {
            for (JsonNode operation : rule.path("operations")) {
                String text = operation.asString("");
                if (!MUTATING_OPERATIONS.contains(text)) {
                    errors.notSupported(
                            path + ".resourceRules.operations", text, MUTATING_OPERATIONS);
                }
            }
        }
    }

    private static void validateParamKind(JsonNode kind, FieldErrors errors) {
        String version = Json.text(kind, "apiVersion");
        String name = Json.text(kind, "kind");
        if (version.isEmpty()) {
            errors.required("spec.paramKind.apiVersion");
        } else if (version.indexOf('/') != version.lastIndexOf('/')) {
            errors.invalid(
                    "spec.paramKind.apiVersion",
                    version,
                    "unexpected GroupVersion string: " + version);
        } else {
            int slash = version.indexOf('/');
            if (slash > 0) {
                errors.invalid(
                        "spec.paramKind.apiVersion",
                        version,
                        NameValidation.dnsSubdomain(version.substring(0, slash)));
            }
            errors.invalid(
                    "spec.paramKind.apiVersion",
                    version,
                    NameValidation.dns1035Label(version.substring(slash + 1)));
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

    private static void validateParamRef(JsonNode reference, FieldErrors errors) {
        String path = "spec.paramRef";
        String name = Json.text(reference, "name");
        boolean selects = reference.path("selector").isObject();
        if (!name.isEmpty()) {
            errors.invalid(path + ".name", name, NameValidation.pathSegment(name));
        }
        if (selects) {
            LabelSelectorValidation.validate(
                    reference.path("selector"), path + ".selector", errors);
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

    private static void validateMatchResources(JsonNode match, String path, FieldErrors errors) {
        LabelSelectorValidation.validate(
                match.path("namespaceSelector"), path + ".namespaceSelector", errors);
        LabelSelectorValidation.validate(
                match.path("objectSelector"), path + ".objectSelector", errors);
        for (String list : List.of("resourceRules", "excludeResourceRules")) {
            List<ObjectNode> rules = Json.objectsAt(match, list);
            for (int i = 0; i < rules.size(); i++) {
                AdmissionRuleValidation.validate(
                        rules.get(i), path + "." + list + "[" + i + "].", errors);
                Field names = new Field(match, path, errors).get(list).item(i).get("resourceNames");
                names.requireUnique(name -> name);
                names.items().forEach(name -> name.check(NameValidation::pathSegment));
            }
        }
    }
}
