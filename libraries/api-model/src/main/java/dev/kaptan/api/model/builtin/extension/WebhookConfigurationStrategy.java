package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ReviewVersionsValidation;
import dev.kaptan.api.model.validation.WebhookClientConfigValidation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The strategy for MutatingWebhookConfigurations and ValidatingWebhookConfigurations. CEL
 * expressions are validated elsewhere, when they are compiled.
 */
public final class WebhookConfigurationStrategy extends GenerationStrategy {

    private static final List<String> ALLOWED_SIDE_EFFECTS = List.of("None", "NoneOnDryRun");
    private static final int MAX_TIMEOUT_SECONDS = 30;
    private static final int MIN_NAME_SEGMENTS = 3;
    private static final Set<String> EXCLUDED =
            Set.of(
                    "selfsubjectreviews.authentication.k8s.io",
                    "tokenreviews.authentication.k8s.io",
                    "localsubjectaccessreviews.authorization.k8s.io",
                    "selfsubjectaccessreviews.authorization.k8s.io",
                    "selfsubjectrulesreviews.authorization.k8s.io",
                    "subjectaccessreviews.authorization.k8s.io");

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field configuration) {
        StaticConfigurationNames.validate(configuration);
        Set<String> names = new HashSet<>();
        for (Field webhook : configuration.get("webhooks").items()) {
            validateWebhook(webhook);
            if (!webhook.get("name").isEmpty()) {
                webhook.get("name").requireNew(names);
            }
        }
    }

    @Override
    public void validateUpdate(Field configuration, Field old) {
        if (!configuration.get("webhooks").value().equals(old.get("webhooks").value())) {
            validateCreate(configuration);
        }
    }

    private static void validateWebhook(Field webhook) {
        validateName(webhook.get("name"));
        webhook.get("rules").items().forEach(AdmissionRuleValidation::validate);
        Field sideEffects = webhook.get("sideEffects");
        sideEffects.requiredIf(!sideEffects.isSet(), "must specify one of None, NoneOnDryRun");
        if (sideEffects.isSet()) {
            sideEffects.requireOneOf(ALLOWED_SIDE_EFFECTS);
        }
        webhook.get("timeoutSeconds")
                .or(1)
                .requireBetween(
                        1,
                        MAX_TIMEOUT_SECONDS,
                        "the timeout value must be between 1 and 30 seconds");
        LabelSelectorValidation.validate(webhook.get("namespaceSelector"));
        LabelSelectorValidation.validate(webhook.get("objectSelector"));
        WebhookClientConfigValidation.validate(webhook.get("clientConfig"));
        AdmissionRuleValidation.validateMatchConditions(webhook.get("matchConditions"));
        ReviewVersionsValidation.validate(
                webhook.get("admissionReviewVersions"), "must specify one of v1, v1beta1");
    }

    /**
     * Requires a domain with at least three segments, like upstream's {@code IsFullyQualifiedName}.
     */
    private static void validateName(Field name) {
        List<String> wrong = NameValidation.dnsSubdomain(name.text());
        if (name.isEmpty()) {
            name.required("");
        } else if (!wrong.isEmpty()) {
            name.invalid(String.join(",", wrong));
        } else if (name.text().split("\\.").length < MIN_NAME_SEGMENTS) {
            name.invalid("should be a domain with at least three segments separated by dots");
        }
    }

    @Override
    public List<String> warnings(ObjectNode configuration, @Nullable ObjectNode old) {
        var warnings = new ArrayList<>(StaticConfigurationNames.warnings(configuration));
        for (Field webhook : Field.of(configuration).get("webhooks").items()) {
            webhook.get("rules").items().forEach(rule -> warnings.addAll(excludedResources(rule)));
        }
        return warnings;
    }

    private static List<String> excludedResources(Field rule) {
        return rule.get("apiGroups").texts().stream()
                .flatMap(group ->
                        rule.get("resources").texts().stream()
                                .map(resource -> resource + "." + group))
                .distinct()
                .filter(EXCLUDED::contains)
                .map(resource ->
                        rule.warning(
                                resource
                                        + " is excluded from admission webhooks; this rule will"
                                        + " have no effect"))
                .toList();
    }
}
