package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates the rules of a FlowSchema as upstream does. */
final class FlowSchemaRuleValidation {

    private static final List<String> VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "proxy",
                    "update",
                    "watch");

    private static final String WILDCARD = "*";

    private FlowSchemaRuleValidation() {}

    static void validate(Field rule) {
        rule.get("subjects").require("subjects must contain at least one value");
        rule.get("subjects").items().forEach(FlowSchemaSubjectValidation::validate);
        Field resources = rule.get("resourceRules");
        Field others = rule.get("nonResourceRules");
        rule.requiredIf(
                resources.isEmpty() && others.isEmpty(),
                "at least one of resourceRules and nonResourceRules has to be non-empty");
        resources.items().forEach(FlowSchemaRuleValidation::validateResourceRule);
        others.items().forEach(FlowSchemaRuleValidation::validateNonResourceRule);
    }

    private static void validateResourceRule(Field rule) {
        validateVerbs(rule.get("verbs"));
        validateWildcardList(
                rule.get("apiGroups"),
                "resource rules must supply at least one api group",
                "api groups");
        validateWildcardList(
                rule.get("resources"),
                "resource rules must supply at least one resource",
                "resources");
        Field namespaces = rule.get("namespaces");
        if (!namespaces.isEmpty() || !rule.get("clusterScope").flag()) {
            validateNamespaces(namespaces);
        }
    }

    private static void validateNamespaces(Field namespaces) {
        String missing =
                "resource rules that are not cluster scoped must supply at least one"
                        + " namespace";
        if (validateWildcardList(namespaces, missing, "namespaces")) {
            for (Field namespace : namespaces.items()) {
                for (String message : NameValidation.dnsLabel(namespace.text())) {
                    namespace.invalid(
                            "each member of this list must be '*' or a DNS-1123 label; " + message);
                }
            }
        }
    }

    private static void validateNonResourceRule(Field rule) {
        validateVerbs(rule.get("verbs"));
        Field urls = rule.get("nonResourceURLs");
        if (validateWildcardList(
                urls, "nonResourceURLs must contain at least one value", "non-resource URLs")) {
            for (Field url : urls.items()) {
                String message = urlError(url.text());
                url.invalidIf(!message.isEmpty(), message);
            }
        }
    }

    private static String urlError(String url) {
        if (url.isEmpty()) {
            return "must not be empty";
        }
        if (!url.startsWith("/")) {
            return "must start with slash";
        }
        if (url.contains(" ")) {
            return "must not contain white-space";
        }
        if (url.contains("//")) {
            return "must not contain double slash";
        }
        int wildcard = url.indexOf(WILDCARD);
        boolean suffix = wildcard < 0 || wildcard == url.length() - 1 && url.endsWith("/*");
        return suffix ? "" : "wildcard can only do suffix matching";
    }

    private static void validateVerbs(Field verbs) {
        if (validateWildcardList(verbs, "verbs must contain at least one value", "verbs")
                && !VERBS.containsAll(verbs.texts())) {
            verbs.notSupported(verbs.value(), VERBS);
        }
    }

    /**
     * Validates that a list is not empty and that "*" is its only entry if present. Returns whether
     * the list has entries and no "*".
     */
    private static boolean validateWildcardList(Field values, String missing, String things) {
        values.require(missing);
        boolean all = values.texts().contains(WILDCARD);
        values.invalidIf(
                all && values.size() > 1, "if '*' is present, must not specify other " + things);
        return !all && !values.isEmpty();
    }
}
