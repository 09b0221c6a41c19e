package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/**
 * Validation shared by validating and mutating admission policies and their bindings. CEL
 * expressions are validated elsewhere, when they are compiled.
 */
final class AdmissionPolicyValidation {

    private static final List<String> MUTATING_OPERATIONS =
            List.of("*", "CONNECT", "CREATE", "UPDATE");

    private AdmissionPolicyValidation() {}

    /** Validates the spec fields that both kinds of policy have. */
    static void validatePolicy(Field spec) {
        if (spec.has("paramKind")) {
            validateParamKind(spec.get("paramKind"));
        }
        Field match = spec.get("matchConstraints");
        if (match.isSet()) {
            validateMatchResources(match);
            match.get("resourceRules").require();
        } else {
            match.required("");
        }
        for (Field variable : spec.get("variables").items()) {
            Field name = variable.get("name");
            name.invalidIf(
                    !name.isEmpty() && !name.text().matches("[_a-zA-Z]\\w*"),
                    "must be a valid CEL identifier");
        }
        AdmissionRuleValidation.validateMatchConditions(spec.get("matchConditions"));
    }

    /** Validates a policy binding's spec, except for {@code validationActions}. */
    static void validateBinding(Field spec) {
        spec.get("policyName").checkRequired(NameValidation::dnsSubdomain);
        if (spec.has("paramRef")) {
            validateParamRef(spec.get("paramRef"));
        }
        validateMatchResources(spec.get("matchResources"));
    }

    /** Rejects rules that match DELETE, because a delete request has no object to mutate. */
    static void validateMutatingOperations(Field match) {
        Field reported = match.get("resourceRules", "operations");
        for (Field rule : match.get("resourceRules").items()) {
            for (Field operation : rule.get("operations").items()) {
                operation.reportedAt(reported).requireOneOf(MUTATING_OPERATIONS);
            }
        }
    }

    private static void validateParamKind(Field kind) {
        Field apiVersion = kind.get("apiVersion");
        String version = apiVersion.text();
        int slash = version.indexOf('/');
        if (version.isEmpty()) {
            apiVersion.required("");
        } else if (slash != version.lastIndexOf('/')) {
            apiVersion.invalid("unexpected GroupVersion string: " + version);
        } else {
            if (slash > 0) {
                NameValidation.dnsSubdomain(version.substring(0, slash))
                        .forEach(apiVersion::invalid);
            }
            NameValidation.dns1035Label(version.substring(slash + 1)).forEach(apiVersion::invalid);
        }
        kind.get("kind").checkRequired(NameValidation::kind);
    }

    private static void validateParamRef(Field reference) {
        Field name = reference.get("name");
        Field selector = reference.get("selector");
        name.checkIfNotEmpty(NameValidation::pathSegment);
        LabelSelectorValidation.validate(selector);
        if (selector.isSet() && !name.isEmpty()) {
            name.forbidden("name and selector are mutually exclusive");
            selector.forbidden("name and selector are mutually exclusive");
        }
        reference.requiredIf(
                !selector.isSet() && name.isEmpty(), "one of name or selector must be specified");
        reference.get("parameterNotFoundAction").require();
    }

    private static void validateMatchResources(Field match) {
        LabelSelectorValidation.validate(match.get("namespaceSelector"));
        LabelSelectorValidation.validate(match.get("objectSelector"));
        for (String list : List.of("resourceRules", "excludeResourceRules")) {
            for (Field rule : match.get(list).items()) {
                AdmissionRuleValidation.validate(rule);
                Field names = rule.get("resourceNames");
                names.requireUnique(name -> name);
                names.items().forEach(name -> name.check(NameValidation::pathSegment));
            }
        }
    }
}
