package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The strategy for MutatingWebhookConfigurations and ValidatingWebhookConfigurations. CEL
 * expressions are validated elsewhere, when they are compiled.
 */
public final class WebhookConfigurationStrategy extends GenerationStrategy {

    private static final List<String> REVIEW_VERSIONS = List.of("v1", "v1beta1");
    private static final List<String> ALLOWED_SIDE_EFFECTS = List.of("None", "NoneOnDryRun");
    private static final int MAX_TIMEOUT_SECONDS = 30;
    private static final int MIN_NAME_SEGMENTS = 3;

    @Override
    public List<Cause> validateCreate(ObjectNode configuration) {
        var errors = new FieldErrors();
        Set<String> names = new HashSet<>();
        List<ObjectNode> webhooks = Json.objectsAt(configuration, "webhooks");
        for (int i = 0; i < webhooks.size(); i++) {
            String path = "webhooks[" + i + "].";
            validateWebhook(webhooks.get(i), path, errors);
            String name = Json.text(webhooks.get(i), "name");
            if (!name.isEmpty() && !names.add(name)) {
                errors.duplicate(path + "name", name);
            }
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode configuration, ObjectNode old) {
        return configuration.path("webhooks").equals(old.path("webhooks"))
                ? List.of()
                : validateCreate(configuration);
    }

    private static void validateWebhook(ObjectNode webhook, String path, FieldErrors errors) {
        validateName(Json.text(webhook, "name"), path + "name", errors);
        List<ObjectNode> rules = Json.objectsAt(webhook, "rules");
        for (int i = 0; i < rules.size(); i++) {
            AdmissionRuleValidation.validate(rules.get(i), path + "rules[" + i + "].", errors);
        }
        String sideEffects = Json.text(webhook, "sideEffects");
        if (sideEffects.isEmpty()) {
            errors.required(path + "sideEffects", "must specify one of None, NoneOnDryRun");
        } else if (sideEffects.equals("Some") || sideEffects.equals("Unknown")) {
            errors.notSupported(path + "sideEffects", sideEffects, ALLOWED_SIDE_EFFECTS);
        }
        long timeout = webhook.path("timeoutSeconds").asLong(1);
        if (timeout < 1 || timeout > MAX_TIMEOUT_SECONDS) {
            errors.invalid(
                    path + "timeoutSeconds",
                    timeout,
                    "the timeout value must be between 1 and 30 seconds");
        }
        for (String selector : List.of("namespaceSelector", "objectSelector")) {
            LabelSelectorValidation.validate(webhook.path(selector), path + selector, errors);
        }
        WebhookClientConfigValidation.validate(
                webhook.path("clientConfig"), path + "clientConfig", errors);
        AdmissionRuleValidation.validateMatchConditions(
                Json.objectsAt(webhook, "matchConditions"), path + "matchConditions", errors);
        validateReviewVersions(
                webhook.path("admissionReviewVersions"), path + "admissionReviewVersions", errors);
    }

    /**
     * Requires a domain with at least three segments, like upstream's {@code IsFullyQualifiedName}.
     */
    private static void validateName(String name, String path, FieldErrors errors) {
        List<String> wrong = NameValidation.dnsSubdomain(name);
        if (name.isEmpty()) {
            errors.required(path);
        } else if (!wrong.isEmpty()) {
            errors.invalid(path, name, String.join(",", wrong));
        } else if (name.split("\\.").length < MIN_NAME_SEGMENTS) {
            errors.invalid(
                    path,
                    name,
                    "should be a domain with at least three segments separated by dots");
        }
    }

    private static void validateReviewVersions(JsonNode versions, String path, FieldErrors errors) {
        if (versions.isEmpty()) {
            errors.required(path, "must specify one of " + String.join(", ", REVIEW_VERSIONS));
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.get(i).asString("");
            String place = path + "[" + i + "]";
            if (!seen.add(version)) {
                errors.invalid(place, version, "duplicate version");
            } else {
                errors.invalid(place, version, NameValidation.dns1035Label(version));
            }
        }
        if (seen.stream().noneMatch(REVIEW_VERSIONS::contains)) {
            errors.invalidValue(
                    path,
                    versions,
                    "must include at least one of " + String.join(", ", REVIEW_VERSIONS));
        }
    }
}
